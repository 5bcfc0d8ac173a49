// Decides what in a process belongs to a component that has stopped. The tasks of the test share that process, so what a caller has created
// is excused while its call is pending, and judged afterwards.

using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Stops;

/// <summary>Fails the run if anything of a stopped component is still alive.</summary>
internal sealed class Leftovers(StopLab lab, StopComponent component)
{
    private const int ShownMax = 8;
    private const int FramesMax = 2;

    private readonly Incarnation _process = lab.Machine.Process!;
    private readonly List<SimulatedTask> _calling = [];

    public static bool IsTimerOfCaller(LedgerEntry entry) => entry.Kind == LedgerKind.Timer && IsCaller(entry.CreatedBy);

    /// <summary>Marks the running task as waiting for a call of the component, until the result is disposed.</summary>
    public IDisposable BeginCall() => new Call(_calling, lab.World.Scheduler.Current!);

    public void BeginStop()
    {
    }

    /// <summary>Fails the run after a time, and lists what is alive then.</summary>
    public Alarm FailAfter(TimeSpan time, string name, string statement) =>
        new(lab.World, time, () => Fail(ViolationClass.Liveness, name, statement, [.. Entries()]));

    /// <summary>Checks the ledger at this very moment.</summary>
    public void RequireNone(string when, Func<LedgerEntry, bool>? isExcused = null) =>
        Report(when, [.. Entries().Where(entry => isExcused?.Invoke(entry) != true)]);

    /// <summary>
    /// Checks tasks and open resources at this very moment, if the stop could have waited for them. The rest is checked when all
    /// continuations that are queued have run, but no time has passed: a wait that has been cancelled needs a step to dispose its timer.
    /// </summary>
    public async Task RequireNoneAfterUnwindingAsync(string when)
    {
        if (component.CanStopWait)
        {
            RequireNone(when, entry => entry.Kind == LedgerKind.Timer || IsOfPendingCall(entry));
        }

        await lab.SettleAsync();
        RequireNone(when, IsOfPendingCall);
    }

    private static bool IsCaller(string task) => task == StopLab.Main || task.StartsWith(StopLab.Starter, StringComparison.Ordinal);

    private static bool IsUser(string task) => task.StartsWith(StopLab.Operations, StringComparison.Ordinal);

    private static bool BelongsToTest(LedgerEntry entry) => entry.Kind switch
    {
        LedgerKind.Task => IsCaller(entry.Name) || IsUser(entry.Name),
        LedgerKind.Timer => IsUser(entry.CreatedBy),
        _ => false,
    };

    private IEnumerable<LedgerEntry> Entries() => _process.Ledger.Snapshot().Where(entry => !BelongsToTest(entry) && component.Owns(entry));

    private bool IsOfPendingCall(LedgerEntry entry) => _calling.Exists(task => task.Path == entry.CreatedBy);

    // The outer frames of a stack only show what has resumed the code.
    private static string Describe(object alive) => alive.ToString()!.Split('\n') is [string head, .. var frames]
        ? string.Join('\n', frames.Where(IsOfUser).Take(FramesMax).Prepend(head)) : string.Empty;

    private static bool IsOfUser(string frame) =>
        !frame.EndsWith(":0)", StringComparison.Ordinal) && !frame.Contains(" SimGraph.Runtime.", StringComparison.Ordinal);

    private void Report(string when, object[] left)
    {
        if (left.Length > 0)
        {
            Fail(ViolationClass.Leak, "stop.outlived", when, left);
        }
    }

    private void Fail(ViolationClass violationClass, string name, string statement, object[] alive) => lab.Machine.Fail(
        violationClass, name,
        alive.Length == 0 ? statement : $"{statement}; still alive: {string.Join('\n', alive.Take(ShownMax).Select(Describe))}");

    private sealed class Call : IDisposable
    {
        private readonly List<SimulatedTask> _calling;
        private readonly SimulatedTask _task;

        public Call(List<SimulatedTask> calling, SimulatedTask task)
        {
            (_calling, _task) = (calling, task);
            calling.Add(task);
        }

        public void Dispose() => _calling.Remove(_task);
    }
}
