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
internal sealed class TestAccesses(HookBridge bridge)
{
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
        { Operand: MemberReference { DeclaringType: { } type } }
            when PatchedFiles.IsOfCompiler(type.Name) || type.Scope.Name == bridge.Module.TypeSystem.CoreLibrary.Name => [],
        { OpCode.Code: Code.Ldsfld or Code.Ldsflda, Operand: FieldReference field } => Read(field, field.Name),
        { OpCode.Code: Code.Stsfld, Operand: FieldReference field and not FieldDefinition } => Write(field, field.Name),
        { OpCode.Code: Code.Call, Operand: MethodReference { HasThis: false, Name: ['g', 'e', 't', '_', .. var name] } getter } =>
            Read(getter, PatchedFiles.FieldOfProperty(name)),
        { OpCode.Code: Code.Call, Operand: MethodReference { HasThis: false, Name: ['s', 'e', 't', '_', .. var name] } setter } =>
            Write(setter, PatchedFiles.FieldOfProperty(name)),
        _ => [],
    };

    private Instruction[] Read(MemberReference member, string field) =>
        [Create(OpCodes.Ldtoken, member.DeclaringType), Create(OpCodes.Ldstr, field), bridge.Call(Hook.NoteRead)];

    private Instruction[] Write(MemberReference member, string field)
    {
        string name = PatchedFiles.AssignmentMarkOf(member.DeclaringType.FullName, field);
        return [Create(OpCodes.Call, bridge.MethodOf(name, owner =>
        {
            MethodDefinition mark = HookBridge.AddMethod(owner, $"<Mark>{owner.Methods.Count}", bridge.Module.TypeSystem.Void);
            Instruction end = Create(OpCodes.Nop);
            HookBridge.Append(
                mark, bridge.Call(Hook.IsInRun), Create(OpCodes.Brtrue, end), Create(OpCodes.Ldc_I4_1),
                Create(OpCodes.Stsfld, bridge.MarkOf(name)), end);
            return mark;
        }))];
    }
}
