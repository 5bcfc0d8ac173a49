using Mono.Cecil;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Effects;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.CoyoteRewriter;

/// <summary>Recognizes the calls that change an object of .NET which is not thread-safe, such as a <c>StringBuilder</c>.</summary>
internal sealed class UnsafeCalls
{
    private readonly Dictionary<TypeDefinition, HashSet<string>> _changes = [];

    internal bool Changes(MethodReference called)
    {
        if (!called.HasThis || !called.DeclaringType.Namespace.StartsWith("System.", StringComparison.Ordinal)
            || StackTypes.Resolve(called.DeclaringType.Resolve) is not { IsClass: true, IsAbstract: false, IsValueType: false } type)
        {
            return false;
        }

        if (!_changes.TryGetValue(type, out HashSet<string>? keys))
        {
            MemberUse[] uses = StackTypes.Resolve(() => new TypeAnalysis(type, overridden: []).Run().ToArray()) ?? [];
            _changes[type] = keys = [.. uses.Where(static use => use.Use == ObjectUse.Write).Select(static use => use.Key)];
        }

        return keys.Contains(MemberKeys.Of(called));
    }
}
