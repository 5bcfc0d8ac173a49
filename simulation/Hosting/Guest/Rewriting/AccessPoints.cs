using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Rewriting;

/// <summary>
/// Reports plain accesses to the race detector. Each passes its site: the lines of a string with its label, its method and its field. An
/// access whose races are declared harmless has no site.
/// </summary>
/// <param name="hook">Creates the code.</param>
/// <param name="resolve">Returns null for a field of a missing assembly.</param>
internal sealed class AccessPoints(MemoryHook hook, Func<FieldReference, FieldDefinition?> resolve)
{
    // With the labels of the switch points, all string literals of a module must fit into 16 MB.
    private const int CharactersMax = 3_000_000;

    private readonly AccessLabels _labels = new();
    private int _characters;

    /// <summary>Work items on one thread share its thread-local objects without synchronization, also those of packages.</summary>
    public IEnumerable<Insertion> PlanThreadLocals(MethodDefinition method) => method.Body.Instructions
        .Where(one => one.OpCode.Code is Code.Ldsfld or Code.Ldsflda or Code.Stsfld
            ? resolve((FieldReference)one.Operand) is { FieldType.IsPrimitive: false } field && StaticsRewriter.IsThreadStatic(field)
            : one is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference { DeclaringType.Name: "ThreadLocal`1" } })
        .Select(one => new Insertion(one, hook.Of(Instruction.Create(OpCodes.Ldnull), MemoryEvent.UseThreadLocal)));

    public IEnumerable<Insertion> Plan(MethodDefinition method)
    {
        if (UsagePoints.IsGenerated(method.DeclaringType) || IsOfRegex(method.DeclaringType)
            || method.Name is ".cctor" or CollectorStubs.Finalizer)
        {
            yield break;
        }

        bool isHarmless = HarmlessRaces.Covers(method);
        Instruction[] accesses = [.. method.Body.Instructions.Where(one => KindOf(one) is not null)];
        Dictionary<Instruction, string> labels = _labels.Of(method, accesses);
        foreach (Instruction access in accesses)
        {
            FieldDefinition? field = access.Operand is FieldReference reference ? resolve(reference) : null;
            bool isReported = !isHarmless && (field is null || !HarmlessRaces.Covers(field)) && _characters < CharactersMax;
            string? site = isReported && labels.TryGetValue(access, out string? label)
                ? $"{label}\n{NameOf(method)}\n{(field is null ? null : NameOf(field))}" : null;
            _characters += site?.Length ?? 0;
            yield return new Insertion(access, Report(access, KindOf(access)!.Value, site, method.Module.TypeSystem));
        }

        foreach (Instruction load in method.Body.Instructions.Where(static one => one.OpCode.Code is Code.Ldfld or Code.Ldsfld))
        {
            if (resolve((FieldReference)load.Operand) is { } field && IsReference(field.FieldType) && HarmlessRaces.Covers(field))
            {
                yield return new Insertion(load, [], hook.OfObject(MemoryEvent.Exempt));
            }
        }
    }

    // Names a lambda or a state machine after its source method, so that the name survives unrelated edits.
    public static string NameOf(IMemberDefinition member)
    {
        TypeDefinition type = member.DeclaringType;
        string name = member is MethodDefinition && IsStateMachine(type) ? type.Name : member.Name;
        while (type is { Name: ['<', ..], DeclaringType: { } outer })
        {
            type = outer;
        }

        return $"{type.FullName.Replace('/', '.')}.{(name.StartsWith('<') ? name.TrimStart('<', '>').Split('>')[0] : name)}";
    }

    // The framework passes the state of a generated regular expression between threads, in code without order points.
    private static bool IsOfRegex(TypeDefinition type) =>
        type.FullName.StartsWith("System.Text.RegularExpressions.Generated.", StringComparison.Ordinal);

    private static bool IsStateMachine(TypeDefinition type) => type.Name.Contains(">d", StringComparison.Ordinal);

    private static bool IsReference(TypeReference type) => !type.IsValueType && type.MetadataType
        is MetadataType.Class or MetadataType.Object or MetadataType.Array or MetadataType.GenericInstance;

    private Instruction[] Report(Instruction access, MemoryEvent kind, string? site, TypeSystem types)
    {
        TypeReference[] stored = StackTypes.StoredBy(access, types) is { } value ? [value] : [];
        return access switch
        {
            { Operand: FieldReference } => hook.OfField(access, kind, site),
            { Operand: MethodReference called } => hook.AtFirstArgument(called, hook.OfObject(kind, site)),
            { OpCode.Code: >= Code.Ldelem_I1 and <= Code.Stelem_Any } => hook.Below(stored, hook.OfElement(kind, site)),
            _ => hook.Below(stored, hook.OfAddress(kind, site)),
        };
    }

    private MemoryEvent? KindOf(Instruction access) => access.OpCode.Code switch
    {
        _ when CodeInsertion.StartOf(access) != access => null,
        Code.Call or Code.Callvirt => CollectionCall.UseOf((MethodReference)access.Operand, access.OpCode.Code == Code.Callvirt),
        >= Code.Ldfld and <= Code.Stsfld => KindOf(access, (FieldReference)access.Operand),
        Code.Ldelem_Ref or Code.Ldind_Ref => MemoryEvent.ReadReference,
        Code.Stelem_Ref or Code.Stind_Ref => MemoryEvent.WriteReference,
        (>= Code.Ldelem_I1 and <= Code.Ldelem_R8) or Code.Ldelem_Any or (>= Code.Ldind_I1 and <= Code.Ldind_R8) => MemoryEvent.Read,
        (>= Code.Stelem_I and <= Code.Stelem_R8) or Code.Stelem_Any or (>= Code.Stind_I1 and <= Code.Stind_R8) or Code.Stobj =>
            MemoryEvent.Write,
        _ => null,
    };

    private MemoryEvent? KindOf(Instruction access, FieldReference reference)
    {
        if (resolve(reference) is not { IsInitOnly: false, DeclaringType: var owner } field || IsStateMachine(owner)
            || field.Name.StartsWith("<>", StringComparison.Ordinal)
            || (field.IsStatic && (owner.Name.StartsWith('<') || StaticsRewriter.IsThreadStatic(field))))
        {
            return null;
        }

        bool isReference = IsReference(field.FieldType) || field.FieldType.IsGenericParameter;
        return access switch
        {
            { OpCode.Code: Code.Ldfld or Code.Ldsfld } => isReference ? MemoryEvent.ReadReference : MemoryEvent.Read,
            { OpCode.Code: Code.Stfld or Code.Stsfld } => isReference ? MemoryEvent.WriteReference : MemoryEvent.Write,
            { Next.OpCode.Code: Code.Initobj } => MemoryEvent.Write,

            // OrderPoints skips the structs of the namespace System, but a program changes the fields of a tuple in place.
            _ when !owner.IsValueType && field.FieldType.Name.StartsWith(nameof(ValueTuple), StringComparison.Ordinal) =>
                MemoryEvent.TakeAddress,

            // A call on an immutable value, such as HasValue.
            { Next.Operand: MethodReference { HasThis: true, HasParameters: false, DeclaringType.Namespace: "System" } } =>
                MemoryEvent.Read,
            _ => null,
        };
    }
}
