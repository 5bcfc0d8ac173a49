// A suspended state machine keeps what it awaits. So the calls of a waiting task can be read from its outermost method inwards, without
// tracking any task. A chain passes through a timeout, and ends at a timer, a signal, or Task.WhenAll, which does not keep its tasks.
//
// The machines that the message names come first. Among their tasks, those that ignore a stop come first, and then those that have missed
// the most steps, judged by their usual rate. A chain also continues through Task.WhenAny of two tasks, of which it shows only the first
// waiting method. A leak shows only the named machines.

using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Trace;
using static System.FormattableString;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Describes where the tasks of a process wait.</summary>
internal static class WaitChains
{
    private const int ChainsMax = 4;
    private const int FramesMax = 6;
    private const int DepthMax = 100;
    private const int MissedStepsOfBusyTask = 2;

    private static readonly ConcurrentDictionary<(Type Machine, int? Await), string> Frames = new();

    /// <summary>Returns a line for each task that ignores a stop, and then for the tasks that have missed the most steps.</summary>
    /// <param name="processes">All running processes.</param>
    /// <param name="isNamed">Selects the machines that come first. Others follow, since a message may name only the client.</param>
    public static IEnumerable<string> Of(IEnumerable<Incarnation> processes, Func<Machine, bool> isNamed)
    {
        HashSet<object> seen = new(ReferenceEqualityComparer.Instance);
        IEnumerable<(SimulatedTask Task, string Chain)> waits =
            from root in processes.SelectMany(RootsOf)
            let frames = FramesOf(root.Task, seen).Select(SourceFrame.WithoutNamespace).ToArray()
            let isFirst = isNamed(root.Owner.Incarnation.Machine)
            let missed = MissedStepsOf(root.Owner)
            where frames.Length > 0 && (isFirst || missed > MissedStepsOfBusyTask)
            orderby isFirst descending, root.Owner.Stopping.IsCancellationRequested descending, missed descending
            select (root.Owner, string.Join(" → ", frames.TakeLast(FramesMax)));
        return waits.DistinctBy(static wait => wait.Chain).Take(ChainsMax).Select(static wait =>
            $"{wait.Task.Incarnation.Machine.Name} {wait.Task.Path}, "
                + Invariant($"since {new TimeSpan(wait.Task.Steps.LastAt).TotalSeconds:0.000} s: {wait.Chain}"));
    }

    /// <summary>Returns the methods of a task that wait for its present call, in the form of a stack.</summary>
    public static string StackOf(SimulatedTask? task) =>
        string.Join('\n', FramesOf(task?.Body, seen: []).Reverse().Select(static frame => $"    {frame}"));

    /// <summary>A task's steps, times the share of its life that it has spent in its present wait. That is high for a stuck loop.</summary>
    private static double MissedStepsOf(SimulatedTask task)
    {
        long now = task.Incarnation.World.Now.Ticks;
        return task.Steps.Count * (double)(now - task.Steps.LastAt) / Math.Max(1, now - task.Steps.FirstAt);
    }

    // A caller is younger than the method that it awaits, so the reversed list has outer methods first.
    private static IEnumerable<(Task? Task, SimulatedTask Owner)> RootsOf(Incarnation process) =>
        process.Ledger.Snapshot().Select(static entry => entry.Task).OfType<SimulatedTask>().Select(static task => (task.Body, task))
            .Concat(process.AsyncMethods.Waiting().Reverse().Select(static method => ((Task?)method.Task, method.Owner!)));

    private static IEnumerable<string> FramesOf(object? awaited, HashSet<object> seen)
    {
        for (int depth = 0; depth < DepthMax && awaited is not null && seen.Add(awaited); depth++)
        {
            object? machine = awaited as IAsyncStateMachine ?? TaskInternals.StateMachineOf(awaited);
            if (machine is null)
            {
                foreach (RuntimeAsyncFrame frame in Enumerable.Reverse(RuntimeAsyncFrame.In(awaited)))
                {
                    if (CallSites.IsOwn(frame.Method.DeclaringType))
                    {
                        yield return Describe(frame.Method, frame.FindLine());
                    }
                }

                awaited = awaited is not Task task ? null
                    : TaskInternals.AwaitedIn(task) ?? TaskInternals.SourceOf(task) ?? TaskInternals.MethodIn(task);
                continue;
            }

            if (TaskInternals.IsRunning(machine))
            {
                yield break;
            }

            bool isTopOfScope = depth == 0 && machine.GetType().DeclaringType == typeof(TaskScope);
            if (!isTopOfScope && CallSites.IsOwn(machine.GetType()))
            {
                yield return Frames.GetOrAdd((machine.GetType(), TaskInternals.AwaitNumberOf(machine)), Describe, machine);
            }

            awaited = TaskInternals.AwaitedBy(machine);
        }
    }

    private static string Describe((Type Machine, int? Await) place, object machine)
    {
        MethodInfo method = WaitingMethod.MoveNextOf(machine);
        return Describe(method, place.Await is { } number ? SourceLines.OfAwait(method, number) : null);
    }

    private static string Describe(MethodBase method, SourceLines.Line? line) =>
        StackCapture.FrameOf(method, line?.File, line?.Number ?? 0).ToString();
}
