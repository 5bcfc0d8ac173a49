using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Testing.Discovery;

/// <summary>Finds out from the IL, without running anything, whether a test can reach a <see cref="TestEntryPointAttribute"/>.</summary>
/// <param name="tests">The test assembly. Calls are also followed into the other assemblies that use SimGraph.</param>
internal sealed class EntryPointSearch(Assembly tests)
{
    private const BindingFlags Declared =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private readonly Dictionary<MethodBase, MethodBase[]> _callees = [];
    private readonly Dictionary<Assembly, bool> _isFollowed = new() { [tests] = true };
    private readonly HashSet<MethodBase> _deadEnds = [];

    private ILookup<string, MethodInfo> Virtuals => field ??= FoundTest.TypesOf(tests).SelectMany(static type => type.GetMethods(Declared))
        .Where(static method => method.IsVirtual).ToLookup(static method => method.Name, StringComparer.Ordinal);

    public bool Reaches(MethodInfo test)
    {
        HashSet<MethodBase> seen = [test];
        var open = new Queue<MethodBase>(seen);
        while (open.TryDequeue(out MethodBase? method))
        {
            if (method.IsDefined(typeof(TestEntryPointAttribute), inherit: false))
            {
                return true;
            }

            if (!_callees.TryGetValue(method, out MethodBase[]? callees))
            {
                _callees[method] = callees = [.. CalleesOf(method).Where(IsFollowed)];
            }

            Array.ForEach([.. callees.Where(callee => !_deadEnds.Contains(callee) && seen.Add(callee))], open.Enqueue);
        }

        _deadEnds.UnionWith(seen);
        return false;
    }

    private bool IsFollowed(MethodBase method)
    {
        Assembly assembly = method.Module.Assembly;
        if (assembly == typeof(EntryPointSearch).Assembly)
        {
            return method.IsDefined(typeof(TestEntryPointAttribute), inherit: false);
        }

        return _isFollowed.TryGetValue(assembly, out bool known) ? known : _isFollowed[assembly] = assembly.GetReferencedAssemblies().Any(
            static used => used.Name is not (null or "SimGraph.Runtime") && used.Name.StartsWith("SimGraph.", StringComparison.Ordinal));
    }

    private IEnumerable<MethodBase> CalleesOf(MethodBase method)
    {
        // Only the definitions of methods count, so that generic code has only so many.
        IEnumerable<MethodBase> called = UsedMembers.UsesOf(method, static operand => operand == OperandType.InlineMethod)
            .Where(static use => use.Member.DeclaringType is { IsArray: false })
            .Select(static use => use.Member.Module.ResolveMethod(use.Member.MetadataToken)!);
        IEnumerable<MethodBase> resumed = method.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType.GetMethods(Declared) ?? [];
        IEnumerable<MethodBase> overrides = !method.IsVirtual ? [] : Virtuals[method.Name].Where(
            other => method.DeclaringType!.IsGenericType || other.DeclaringType!.IsAssignableTo(method.DeclaringType));
        return called.Concat(resumed).Concat(overrides);
    }
}
