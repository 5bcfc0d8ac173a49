// Each real process has its own objects for types and string literals, and so its own monitors for them. Simulated processes share those
// objects, also with other runs. So each of them locks a substitute. Any other object that two processes can reach is shared on purpose.

using System.Reflection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>The monitors of one simulated process for the objects that the runtime creates once for all processes.</summary>
internal sealed class ProcessMonitors : IEqualityComparer<object>
{
    private readonly Dictionary<object, object> _substitutes;

    public ProcessMonitors() => _substitutes = new(this);

    /// <summary>Returns the object whose real monitor stands for the monitor of a given one in the running process.</summary>
    public static object? Of(object? gate) =>
        gate is string or MemberInfo or Assembly or Module or AppDomain && !StaticFields.IsInSharedInitializer
            ? InterceptedRun.Current.Process.Part<ProcessMonitors>().Find(gate) : gate;

    bool IEqualityComparer<object>.Equals(object? first, object? second) => first == second;

    // The identity of a literal would get its hash code in the first run only.
    int IEqualityComparer<object>.GetHashCode(object gate) => gate.GetHashCode();

    // The code of an assembly whose static fields all runs share may guard them with one of its types. .NET itself never does that.
    private static bool GuardsSharedFields(object gate) => gate is Type type && !DotNetCode.Includes(type.Assembly)
        && type is { ContainsGenericParameters: false, HasElementType: false } && StaticClass.Of(type) is null;

    private object Find(object gate)
    {
        if (!_substitutes.TryGetValue(gate, out object? substitute))
        {
            _substitutes[gate] = substitute = InterceptedRun.Really(() => GuardsSharedFields(gate)) ? gate : new object();
        }

        return substitute;
    }
}
