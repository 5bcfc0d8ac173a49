using System.Diagnostics;
using System.Reflection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>A thread of a schedule while it waits or sleeps. Create it on that thread, because no other one can read its stack.</summary>
internal sealed class BlockedThread(ScheduleThread owner)
{
    private readonly StackTrace _stack = new();

    internal Thread Thread { get; } = Thread.CurrentThread;

    internal bool BelongsToProcess { get; } = owner.IsForProcess || owner.Schedule.Tasks.IsForProcess;

    /// <summary>The objects that a static field may keep.</summary>
    internal object?[] Parts => [owner.Work.Item, owner.Work.Target];

    /// <summary>Its methods of the user and of packages, innermost first.</summary>
    internal MethodBase[] Methods => [.. Frames.Select(static frame => frame.GetMethod()!)];

    private IEnumerable<StackFrame> Frames => _stack.GetFrames()
        .Where(static frame => frame.GetMethod() is { } method && CallSites.IsOwn(method.DeclaringType) && !IsOfEngine(method));

    /// <summary>Whether a method is one of Coyote or of this package.</summary>
    internal static bool IsOfEngine(MethodBase method) =>
        method.Module == typeof(BlockedThread).Module || method.Module == typeof(Microsoft.Coyote.Configuration).Module;

    // The innermost method may be that of a package without symbols.
    public override string ToString()
    {
        static SourceLines.Line? LineOf(StackFrame frame) => SourceLines.Of(frame.GetMethod()!, frame.GetILOffset());

        IEnumerable<string> places = Frames.Take(1).Union(Frames.Where(static frame => LineOf(frame) is not null).Take(1))
            .Select(static frame => $"{WaitingMethod.NameOf(frame.GetMethod()!)}{(LineOf(frame) is { } line ? $" at {line}" : null)}");
        return $"a thread, which waits in {string.Join(", called by ", places.DefaultIfEmpty(".NET"))}";
    }
}
