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
    private readonly List<Request> _unanswered = [];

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

    public void Accepts(object connection, ulong request, object kind) =>
        _unanswered.Add(new Request(connection, request, kind, CurrentTask, machine.World.Now));

    public void Answers(object connection, ulong request)
    {
        // Requests are few, and are mostly answered in their order.
        for (int i = 0; i < _unanswered.Count; i++)
        {
            if (_unanswered[i].Connection == connection && _unanswered[i].Number == request)
            {
                _unanswered.RemoveAt(i);
                return;
            }
        }
    }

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
    public void RequireAllAnswered()
    {
        if (_unanswered is [var first, ..])
        {
            machine.Fail(
                ViolationClass.Liveness, "liveness.request-unanswered",
                FormattableString.Invariant(
                    $"{machine.Name} has stopped, and has never answered request {first.Number} ({first.Kind}), which task {first.Task} ")
                + FormattableString.Invariant($"accepted at {first.At.TotalSeconds:0.000} s; unanswered requests: {_unanswered.Count}"));
        }
    }

    private readonly record struct Request(object Connection, ulong Number, object Kind, string Task, TimeSpan At);

    private sealed class Lease(string what, string task, CancellationToken expiry) : IDisposable
    {
        public bool IsHeld => !expiry.IsCancellationRequested;

        public LinkedListNode<Lease> Place => field ??= new LinkedListNode<Lease>(this);

        public void Dispose() => Place.List?.Remove(Place);

        public override string ToString() => $"{what} of task {task}";
    }
}
