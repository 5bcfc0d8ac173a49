// Decides what in a process belongs to a component that has stopped: the entries of the ledger, and the async methods that wait. The tasks
// of the test share that process, so what a caller has created is excused while its call is pending, and judged afterwards.
//
// StopRule says what may remain, and for how long.

using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Stops;

/// <summary>Fails the run if anything of a stopped component is still alive.</summary>
internal sealed class Leftovers(StopLab lab, StopComponent component)
{
    private const string Outlived = "stop.outlived";
    private const int ShownMax = 8;
    private const int FramesMax = 2;

    private readonly Incarnation _process = lab.Machine.Process!;
    private readonly List<SimulatedTask> _calling = [];

    /// <summary>Whether nothing of the component is alive.</summary>
    public bool IsEmpty => !Methods().Any() && !Entries().Any();

    public static bool IsTimerOfCaller(LedgerEntry entry) => entry.Kind == LedgerKind.Timer && IsCaller(entry.CreatedBy);

    /// <summary>Marks the running task as waiting for a call of the component, until the result is disposed.</summary>
    public IDisposable BeginCall() => new Call(_calling, lab.World.Scheduler.Current!);

    public void BeginStop() => _process.StopRule.BeginStop();

    /// <summary>Fails the run after a time, and lists what is alive then.</summary>
    public Alarm FailAfter(TimeSpan time, string name, string statement) =>
        new(lab.World, time, () => Fail(ViolationClass.Liveness, name, statement, [.. Methods(), .. Entries()]));

    /// <summary>Checks the ledger at this very moment.</summary>
    public void RequireNone(string when, Func<LedgerEntry, bool>? isExcused = null) =>
        Report(when, [.. Entries().Where(entry => isExcused?.Invoke(entry) != true)]);

    /// <summary>Checks the async methods: those in the background now, and the others when the queued continuations have run.</summary>
    public void RequireNoMethods(string when)
    {
        WaitingMethod[] waiting = [.. Methods().Where(method => !IsOfPendingCall(method))];
        Report(when, [.. waiting.Where(_process.StopRule.WasInBackground)]);
        if (waiting.Length > 0)
        {
            _ = new Alarm(lab.World, StopRule.Instant, () => Report(when, [.. waiting.Where(static method => !method.Task.IsCompleted)]));
        }
    }

    /// <summary>Checks everything when the queued continuations have run, and then what the stop could have waited for.</summary>
    public async Task RequireNoneAfterUnwindingAsync(string when)
    {
        bool couldWait = component is { CanStopWait: true, IsStopIncomplete: false };
        object[] left = couldWait ? Left(_process.StopRule.MustAwait, StopRule.MustAwait) : [];
        string? unawaited = left is [] ? null : MessageOf(when, left);
        await lab.SettleAsync();
        Report(when, Left(static _ => true, static _ => true));
        if (unawaited is not null)
        {
            _process.StopRule.ReportCancelledWork(Outlived, unawaited);
        }
    }

    private static bool IsCaller(string task) => task == StopLab.Main || task.StartsWith(StopLab.Starter, StringComparison.Ordinal);

    private static bool IsUser(string task) => task.StartsWith(StopLab.Operations, StringComparison.Ordinal);

    private static bool IsOfUser(string frame) =>
        !frame.EndsWith(":0)", StringComparison.Ordinal) && !frame.Contains(" SimGraph.Runtime.", StringComparison.Ordinal);

    // The outer frames of a stack only show what has resumed the code.
    private string Describe(object alive) => alive.ToString()!.Split('\n') is [string head, .. var frames]
        ? string.Join('\n', frames.Where(IsOfUser).Distinct().Take(FramesMax).Prepend(InUsersTerms(head))) : string.Empty;

    // A user knows the methods that the test calls, but not the tasks in which it does so.
    private string InUsersTerms(string text) => lab.IsStrict ? text : text
        .Replace($"by {StopLab.UserScope}/Call", "by a Call", StringComparison.Ordinal)
        .Replace($"by {StopLab.UserScope}/", "by ", StringComparison.Ordinal)
        .Replace($"by {StopLab.Main})", "by the stop)", StringComparison.Ordinal)
        .Replace($"by {StopLab.Main} at", "by the stop at", StringComparison.Ordinal)
        .Replace("by the harness", "by a timer callback", StringComparison.Ordinal)
        .Replace("Timer timer", "a timer", StringComparison.Ordinal);

    private bool BelongsToTest(LedgerEntry entry) => (entry.Kind, lab.IsStrict) switch
    {
        (LedgerKind.Task, true) => IsCaller(entry.Name) || IsUser(entry.Name),
        (LedgerKind.Timer, true) => IsUser(entry.CreatedBy),
        (LedgerKind.Task, false) => entry.Name == StopLab.Main || entry.Name.StartsWith($"{StopLab.UserScope}/", StringComparison.Ordinal),
        _ => false,
    };

    private bool IsOfComponent(LedgerEntry entry) =>
        !BelongsToTest(entry) && (lab.IsStrict || !StopRule.MayStay(entry)) && component.Owns(entry);

    private IEnumerable<LedgerEntry> Entries() => _process.Ledger.Snapshot().Where(IsOfComponent);

    // The ledger has the tasks of scopes, among them those of the test and of the component's supporting parts.
    private IEnumerable<WaitingMethod> Methods()
    {
        string[] supporting =
        [
            .. from entry in _process.Ledger.Snapshot()
               where entry.Kind == LedgerKind.Task && !BelongsToTest(entry) && !component.Owns(entry)
               select entry.Name,
        ];
        return _process.AsyncMethods.Waiting()
            .Where(method => method.Method.DeclaringType?.DeclaringType != typeof(TaskScope) && !supporting.Contains(method.Owner.Path));
    }

    private object[] Left(Func<WaitingMethod, bool> isMethodDue, Func<LedgerEntry, bool> isEntryDue) =>
    [
        .. Methods().Where(method => isMethodDue(method) && !IsOfPendingCall(method)),
        .. Entries().Where(entry => isEntryDue(entry) && !_calling.Exists(task => task.Path == entry.CreatedBy)),
    ];

    private bool IsOfPendingCall(WaitingMethod method) => _calling.Contains(method.Owner);

    private void Report(string when, object[] left)
    {
        if (left.Length > 0)
        {
            Fail(ViolationClass.Leak, Outlived, when, left);
        }
    }

    private void Fail(ViolationClass violationClass, string name, string statement, object[] alive) =>
        lab.Machine.Fail(violationClass, name, MessageOf(statement, alive));

    private string MessageOf(string statement, object[] alive) =>
        alive.Length == 0 ? statement : $"{statement}; still alive: {string.Join('\n', alive.Take(ShownMax).Select(Describe))}";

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
