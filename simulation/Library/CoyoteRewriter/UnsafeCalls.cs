using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Effects;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.CoyoteRewriter;

/// <summary>Recognizes the calls that change an object of .NET which is not thread-safe, such as a <c>StringBuilder</c>.</summary>
internal sealed class UnsafeCalls
{
    private readonly Dictionary<TypeDefinition, HashSet<string>> _changes = [];
    private readonly Dictionary<ModuleDefinition, TypeDefinition[]> _created = [];

    /// <summary>Returns the names of the classes that a call changes: its own, and the subclasses that its module creates.</summary>
    internal string[] ChangedBy(ModuleDefinition module, MethodReference called) =>
        !called.HasThis || ClassOf(called) is not { } declared ? []
            : [.. CreatedIn(module).Where(type => Derives(type, declared)).Prepend(declared).Distinct()
                .Where(type => !type.IsAbstract && ChangesOf(type).Contains(MemberKeys.Of(called))).Select(static type => type.Name)];

    private static TypeDefinition? ClassOf(MethodReference method) =>
        method.DeclaringType is { IsArray: false } type && type.Namespace.StartsWith("System.", StringComparison.Ordinal)
        && StackTypes.Resolve(type.Resolve) is { IsClass: true, IsValueType: false } found ? found : null;

    private static bool Derives(TypeDefinition? type, TypeDefinition other) =>
        type is not null && (type.FullName == other.FullName || Derives(StackTypes.Resolve(() => type.BaseType?.Resolve()!), other));

    private TypeDefinition[] CreatedIn(ModuleDefinition module) => _created.GetValueOrDefault(module) ?? (_created[module] =
    [
        .. CodeEdits.MethodsOf(module).SelectMany(static method => method.Body.Instructions)
            .Select(static one => one.OpCode == OpCodes.Newobj ? ClassOf((MethodReference)one.Operand) : null).OfType<TypeDefinition>()
            .Distinct(),
    ]);

    private HashSet<string> ChangesOf(TypeDefinition type) => _changes.GetValueOrDefault(type) ?? (_changes[type] =
    [
        .. (StackTypes.Resolve(() => new TypeAnalysis(type, overridden: []).Run().ToArray()) ?? [])
            .Where(static use => use.Use == ObjectUse.Write).Select(static use => use.Key),
    ]);
}
