// A library often starts a timer or a loop when it is first used, and keeps it in a static field for the rest of the process. The first
// component happens to cause that, but cannot end it.
//
// Only the fields and objects of the work's own assembly count. A collection may be a registry, in which each component leaves its own
// work. So it keeps only timers, as pools of connections need. Work of the user needs a static Lazy, which runs once by construction,
// or is a timer that a static field holds itself.

using System.Reflection;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Kernel.Leaks;

/// <summary>Finds the objects that the static fields of a process keep.</summary>
/// <param name="statics">The fields; null if they are not known.</param>
/// <param name="component">The object that has been stopped. What only it leads to is its own.</param>
internal sealed class ProcessObjects(StaticFields? statics, object? component)
{
    private readonly Dictionary<(Assembly Assembly, bool IsForTimer), HashSet<object>> _kept = [];

    /// <summary>Whether the process keeps a timer whose callback is in an assembly.</summary>
    public bool KeepsTimer(Assembly assembly, object? timer) => timer is not null && KeptBy(assembly, isForTimer: true).Contains(timer);

    /// <summary>Whether the process keeps a task or a thread, or the object whose method it runs.</summary>
    public bool KeepsWork(Assembly assembly, params object?[] parts) => Array.Exists(parts, part => part is not null && part != component
        && part.GetType().Name is not "<>c" && KeptBy(assembly, isForTimer: false).Contains(part));

    /// <summary>
    /// Returns the tasks, channels and similar objects that the code of an assembly can signal at any time: those that the process keeps,
    /// and those of the subscribers of its events.
    /// </summary>
    public IEnumerable<object> SignalsOf(Assembly assembly)
    {
        IEnumerable<object?> PartsOf(object value) => value is Delegate handlers
            ? handlers.GetInvocationList().Select(static handler => handler.Target).Where(target => target?.GetType().Name is not "<>c")
            : value.GetType().Assembly == assembly ? References.PartsOf(value).Where(static part => part is not Delegate) : [];

        HashSet<object> kept = KeptBy(assembly, isForTimer: true);
        return kept.Concat(References.From(kept.OfType<Delegate>(), PartsOf))
            .Where(static one => one is not Delegate && !IsCollection(one.GetType()) && Resumptions.PassesSignals(one.GetType()));
    }

    private static bool IsCollection(Type type) =>
        type.IsArray || type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) is true;

    private static bool IsLazy(Type type) => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(Lazy<>);

    // A timer of .NET is up to three objects deep.
    private static bool IsTimer(Type type) =>
        type.Name is nameof(Timer) or nameof(PeriodicTimer) or "TimerHolder" or "SystemTimeProviderTimer";

    private HashSet<object> KeptBy(Assembly assembly, bool isForTimer)
    {
        if (!_kept.TryGetValue((assembly, isForTimer), out HashSet<object>? kept))
        {
            bool needsLazy = CodeOwners.IsOfUser(assembly);
            IEnumerable<object?> roots = (statics?.ValuesIn(assembly) ?? []).OfType<object>()
                .Where(root => !needsLazy || IsLazy(root.GetType()) || IsTimer(root.GetType()));
            _kept[(assembly, isForTimer)] = kept = new(References.From(roots, PartsOf), ReferenceEqualityComparer.Instance);
        }

        return kept;

        IEnumerable<object?> PartsOf(object value) => value != component && value is not Delegate && value.GetType() is var type
            && (IsCollection(type) ? isForTimer : type.Assembly == assembly || IsLazy(type) || IsTimer(type))
            ? References.PartsOf(value) : [];
    }
}
