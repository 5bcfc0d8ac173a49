// Only the fields and objects of the work's own assembly count, because a static field of another may lead to the whole application. A
// collection of the user is most likely a registry, in which each component leaves its own work.

using System.Reflection;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Kernel.Leaks;

/// <summary>Finds the objects that the static fields of a process keep.</summary>
/// <param name="statics">The fields; null if they are not known.</param>
/// <param name="component">The object that has been stopped. What only it leads to is its own.</param>
internal sealed class ProcessObjects(StaticFields? statics, object? component)
{
    private readonly Dictionary<(Assembly, Keeper), HashSet<object>> _kept = [];

    /// <summary>Says how the process keeps a timer, a task or a thread, or the object whose method it runs.</summary>
    public Keeper KeeperOf(Assembly assembly, params object?[] parts) => Array.Find(
        [Keeper.Singleton, Keeper.Field],
        keeper => Array.Exists(parts, part => part is not null && part != component && part.GetType().Name is not "<>c"
            && KeptBy(assembly, keeper).Contains(part)));

    /// <summary>
    /// Returns the tasks, channels and similar objects that the code of an assembly can signal at any time: those that the process keeps,
    /// and those of the subscribers of its events.
    /// </summary>
    public IEnumerable<object> SignalsOf(Assembly assembly)
    {
        IEnumerable<object?> PartsOf(object value) => value is Delegate handlers
            ? handlers.GetInvocationList().Select(static handler => handler.Target).Where(target => target?.GetType().Name is not "<>c")
            : value.GetType().Assembly == assembly ? References.PartsOf(value).Where(static part => part is not Delegate) : [];

        HashSet<object> kept = KeptBy(assembly, Keeper.Field);
        return kept.Concat(References.From(kept.OfType<Delegate>(), PartsOf))
            .Where(static one => one is not Delegate && !IsCollection(one.GetType()) && Resumptions.PassesSignals(one.GetType()));
    }

    private static bool IsCollection(Type type) =>
        type.IsArray || type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) is true;

    // A timer of .NET is up to three objects deep.
    private static bool IsHolder(Type type) =>
        type.Name is "Lazy`1" or nameof(Timer) or nameof(PeriodicTimer) or "TimerHolder" or "SystemTimeProviderTimer";

    private HashSet<object> KeptBy(Assembly assembly, Keeper keeper)
    {
        IEnumerable<object?> PartsOf(object value) => value != component && value is not Delegate && value.GetType() is var type
            && (IsCollection(type) ? !CodeOwners.IsOfUser(assembly) : type.Assembly == assembly || IsHolder(type))
            ? References.PartsOf(value) : [];

        IEnumerable<object> roots = (statics?.ValuesIn(assembly) ?? []).OfType<object>()
            .Where(root => keeper == Keeper.Field || !CodeOwners.IsOfUser(assembly) || IsHolder(root.GetType()));
        return _kept.GetValueOrDefault((assembly, keeper))
            ?? (_kept[(assembly, keeper)] = new(References.From(roots, PartsOf), ReferenceEqualityComparer.Instance));
    }
}
