using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Simulation.Kernel.Interception;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>
/// Lets the test assembly report its uses of static fields and properties, because a test may take them for those of its machines. A run
/// learns which ones its scenario reads, and which ones a setup has assigned in other assemblies.
/// </summary>
/// <param name="bridge">That of the test assembly.</param>
/// <param name="added">The instructions that are not its own.</param>
internal sealed class TestAccesses(HookBridge bridge, HashSet<Instruction> added)
{
    private int _places;

    public void Insert(MethodDefinition method)
    {
        (Instruction Access, Instruction[] Note)[] notes = method.Name == ".cctor" ? []
            : [.. method.Body.Instructions.Select(access => (access, NoteOf(access))).Where(static one => one.Item2 is not [])];
        if (notes is not [])
        {
            method.Body.SimplifyMacros();
            Array.ForEach(notes, one => method.Body.GetILProcessor().Precede(one.Access, one.Note));
            method.Body.UseShortForms();
        }
    }

    private Instruction[] NoteOf(Instruction access) => access switch
    {
        _ when added.Contains(access) => [],
        { Operand: MemberReference { DeclaringType: { } type } }
            when PatchedFiles.IsOfCompiler(type.Name) || type.Scope.Name == bridge.Module.TypeSystem.CoreLibrary.Name => [],
        { OpCode.Code: Code.Ldsfld or Code.Ldsflda, Operand: FieldReference field } => Read(field, field.Name),
        { OpCode.Code: Code.Stsfld, Operand: FieldReference field } => Write(field, field.Name, field.FieldType),
        { OpCode.Code: Code.Call, Operand: MethodReference { HasThis: false, Name: ['g', 'e', 't', '_', .. var name] } getter } =>
            Read(getter, PatchedFiles.FieldOfProperty(name)),
        { Operand: MethodReference { HasThis: false, Name: ['s', 'e', 't', '_', .. var name], Parameters: [var value] } setter }
            when access.OpCode == OpCodes.Call => Write(setter, PatchedFiles.FieldOfProperty(name), value.ParameterType),
        _ => [],
    };

    private Instruction[] Read(MemberReference member, string field) =>
    [
        Create(OpCodes.Ldtoken, member.DeclaringType), Create(OpCodes.Ldstr, field), Create(OpCodes.Ldc_I4, _places++),
        bridge.Call(Hook.NoteRead),
    ];

    // An object of another assembly may hold what is real, as a logger holds its file. A number or a text is only a setting. Its value is
    // kept, because other code may change the real field at any time.
    private Instruction[] Write(MemberReference member, string field, TypeReference type)
    {
        if (member.DeclaringType.Scope == bridge.Module || member.DeclaringType.IsGenericInstance || !IsSetting(type))
        {
            return [];
        }

        TypeSystem types = bridge.Module.TypeSystem;
        string name = PatchedFiles.AssignmentMarkOf(member.DeclaringType.FullName, field);
        return [Create(OpCodes.Dup), Create(OpCodes.Call, bridge.MethodOf(name, owner =>
        {
            MethodDefinition keep = HookBridge.AddMethod(owner, $"<Keep>{owner.Methods.Count}", types.Void, type);
            Instruction end = Create(OpCodes.Nop);
            Instruction[] array = keep.Body.GetILProcessor().NewArray([[Create(OpCodes.Ldarg_0), Create(OpCodes.Box, type)]]);
            HookBridge.Append(keep, [bridge.Call(Hook.IsInRun), Create(OpCodes.Brtrue, end), .. array,
                Create(OpCodes.Stsfld, bridge.MarkOf(name, types.Object)), end]);
            return keep;
        }))];
    }

    private static bool IsSetting(TypeReference type) => type.MetadataType == MetadataType.String || type.IsPrimitive
        || (type.IsValueType && type.Resolve() is { } found
            && found.CustomAttributes.All(static one => one.AttributeType.Name != "IsByRefLikeAttribute"));
}
