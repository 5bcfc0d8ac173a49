// Most mistakes in a stop path have an effect only in a rare state. These checks find them in any run that executes the line, and change
// nothing else in it. They also reject some mistakes that would do no harm, such as a lost token at a wait that something else ends, or an
// empty scope that is never stopped.
//
// The ledger cannot list leases, because it must be empty when a stop returns, and a caller may still hold a lease then.

using SimGraph.Runtime.Probes;

namespace SimGraph.Simulation.Kernel;

/// <summary>Fails a wait that has lost its token, and keeps track of what the code on a machine has to release or to answer.</summary>
internal class StopObligations(Machine machine) : IStopObserver
{
    private const int ListedMax = 8;

    private readonly LinkedList<Lease> _leases = new();
    private readonly Dictionary<(object Connection, ulong Number), Request> _unanswered = [];
    private long _accepted;

    protected Machine Machine => machine;

    protected string CurrentTask => machine.World.Scheduler.Current?.Path ?? "a timer";

    public void WaitsWithoutToken(string wait) => machine.Fail(
        ViolationClass.Liveness, "stop.token-lost",
        $"task {CurrentTask} waits for {wait} with a token that can never be cancelled; if that is meant, pass Uninterrupted.Token\n"
            + CallSites.Capture());

    public IDisposable BeginLease(string what, CancellationToken expiry)
    {
        var lease = new Lease(what, CurrentTask, expiry);
        _leases.AddLast(lease.Place);
        return lease;
    }

    public void Accepts(object connection, ulong request, object kind, CancellationToken expiry = default) =>
        Handles(connection, request, kind, expiry);

    public IDisposable Handles(object connection, ulong request, object kind, CancellationToken expiry)
    {
        if (!_unanswered.TryGetValue((connection, request), out Request? accepted) || !accepted.IsOwed)
        {
            _unanswered[(connection, request)] = accepted = new Request(this, connection, request, kind, expiry);
        }

        return accepted;
    }

    public void Answers(object connection, ulong request) => _unanswered.Remove((connection, request));

    public void AbandonsRequests() => _unanswered.Clear();

    public virtual Task ProlongAsync(object stopped) => Task.CompletedTask;

    /// <summary>Call it when everything that may hold a lease has stopped.</summary>
    public void RequireAllReleased()
    {
        Lease[] held = [.. _leases.Where(static lease => lease.IsHeld).Take(ListedMax)];
        if (held.Length > 0)
        {
            machine.Fail(ViolationClass.Leak, "stop.not-released", $"never released: {string.Join("; ", held.AsEnumerable())}");
        }
    }

    /// <summary>Call it when the server has stopped. A client that has given up excuses nothing: its retry would hide the loss.</summary>
    public void RequireAllAnswered() => RequireAnswered(TimeSpan.MaxValue, "has stopped");

    /// <summary>Whether a request that was accepted before the given time has no answer yet.</summary>
    public bool OwesAnswer(TimeSpan acceptedBefore) => OldestOwed(acceptedBefore) is not null;

    /// <summary>Fails if <see cref="OwesAnswer"/> is true.</summary>
    public void RequireAnswered(TimeSpan acceptedBefore, string situation) => OldestOwed(acceptedBefore)?.Fail(situation);

    private Request? OldestOwed(TimeSpan acceptedBefore) =>
        _unanswered.Values.Where(request => request.IsOwed && request.At < acceptedBefore).MinBy(static request => request.Order);

    private sealed class Request(StopObligations server, object connection, ulong number, object kind, CancellationToken expiry)
        : IDisposable
    {
        private readonly string _task = server.CurrentTask;

        public long Order { get; } = server._accepted++;

        public TimeSpan At { get; } = server.Machine.World.Now;

        public bool IsOwed => !expiry.IsCancellationRequested;

        public void Dispose()
        {
            if (server._unanswered.GetValueOrDefault((connection, number)) == this && server._unanswered.Remove((connection, number))
                && IsOwed)
            {
                // If an exception has ended the handler, it is reported first, because it says more.
                Incarnation? process = server.Machine.Process;
                _ = new Alarm(server.Machine.World, StopPolicy.Instant, () =>
                {
                    if (IsOwed && process is { IsAlive: true })
                    {
                        Fail("has finished with a request");
                    }
                });
            }
        }

        public void Fail(string situation) => server.Machine.Fail(
            ViolationClass.Liveness, "liveness.request-unanswered",
            FormattableString.Invariant($"{server.Machine.Name} {situation}, and has never answered request {number} ({kind}), which task ")
                + FormattableString.Invariant($"{_task} accepted at {At.TotalSeconds:0.000} s"));
    }

    private sealed class Lease(string what, string task, CancellationToken expiry) : IDisposable
    {
        public bool IsHeld => !expiry.IsCancellationRequested;

        public LinkedListNode<Lease> Place => field ??= new LinkedListNode<Lease>(this);

        public void Dispose() => Place.List?.Remove(Place);

        public override string ToString() => $"{what} of task {task}";
    }
}
