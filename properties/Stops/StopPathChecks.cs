// Most mistakes in a stop path have an effect only in a rare state. These checks find them in any run that executes the line:
//
// - A wait that has lost its token fails when it is called, whether or not it has to wait.
// - Registrations on tokens, held locks, snapshots and cursors are leases, and none may be left at the end of the run.
// - Some inner stops and closings take longer than all other work of the stop. If one is not awaited, its timer outlives the outer stop.
// - At any time, some closings take a moment, in which their task must do nothing else.

using SimGraph.Runtime.Network;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Tests.Stops;

/// <summary>Observes the stop paths of one machine.</summary>
internal sealed class StopPathChecks(StopLab lab, Machine machine) : IStopObserver
{
    /// <summary>Longer than a user's pause between two calls, but short enough for a pending call to end soon after a stop.</summary>
    public static readonly TimeSpan SlowClosing = TimeSpan.FromMilliseconds(3);

    // A slow stop hides an earlier one that is not awaited, so most are quick in some plans. In others, all are slow.
    private static readonly ulong[] OneSlowStopIn = [1, 4, 4];
    private static readonly TimeSpan SlowStop = TimeSpan.FromMilliseconds(50);

    private readonly LinkedList<Lease> _leases = new();
    private readonly HashSet<object> _stopped = new(ReferenceEqualityComparer.Instance);
    private ulong _draws;

    /// <summary>Whether inner stops may be prolonged now.</summary>
    public bool IsStopping { get; set; }

    /// <summary>Nothing is prolonged after the stop.</summary>
    public bool HasStopped { get; set; }

    /// <summary>The time that slow inner stops have added. It does not count towards a bound.</summary>
    public TimeSpan AddedTime { get; private set; }

    private string CurrentTask => lab.World.Scheduler.Current?.Path ?? "a timer";

    public void WaitsWithoutToken(string wait) => lab.World.Fail(
        ViolationClass.Liveness, "stop.token-lost",
        $"task {CurrentTask} waits for {wait} with a token that can never be cancelled; if that is meant, pass Uninterrupted.Token\n"
            + CallSites.Capture());

    public IDisposable BeginLease(string what, CancellationToken expiry)
    {
        var lease = new Lease(what, CurrentTask, expiry);
        _leases.AddLast(lease.Place);
        return lease;
    }

    public Task ProlongAsync(object stopped)
    {
        if (!lab.Plan.HasSlowInnerStops || HasStopped || lab.World.Scheduler.Current is not { } task)
        {
            return Task.CompletedTask;
        }

        // The users of the component must end soon after the stop, and a repeated stop must take no time.
        bool isUser = task.Path.StartsWith(StopLab.Operations, StringComparison.Ordinal);
        if (IsStopping && !isUser && _stopped.Add(stopped) && DrawsSlow())
        {
            AddedTime += SlowStop;
            return machine.Process!.Clock.DelayAsync(SlowStop, StopLab.Uncancelled);
        }

        // A file is given by its path. The main task starts and stops the component concurrently, and the task of a connection may read and
        // write concurrently.
        bool isSequential = stopped is string ? task.Path != StopLab.Main : isUser && stopped is NetworkAddress;
        return isSequential && DrawsSlow() ? CloseSlowlyAsync(task, stopped) : Task.CompletedTask;
    }

    /// <summary>Call it when the component and its supporting parts have stopped.</summary>
    public void RequireAllReleased()
    {
        Lease[] held = [.. _leases.Where(static lease => lease.IsHeld).Take(8)];
        if (held.Length > 0)
        {
            lab.World.Fail(ViolationClass.Leak, "stop.not-released", $"never released: {string.Join("; ", held.AsEnumerable())}");
        }
    }

    private bool DrawsSlow() =>
        Seeds.Derive((ulong)lab.Plan.Seed, ++_draws) % OneSlowStopIn[lab.Plan.Seed % OneSlowStopIn.Length] == 0;

    private async Task CloseSlowlyAsync(SimulatedTask task, object closed)
    {
        AddedTime += IsStopping ? SlowClosing : TimeSpan.Zero;
        uint resumed = task.ContinuationCount;
        await machine.Process!.Clock.DelayAsync(SlowClosing, StopLab.Uncancelled);
        lab.Require(task.ContinuationCount == resumed + 1, "stop.not-awaited", $"task {task.Path} goes on while it closes {closed}");
    }

    private sealed class Lease(string what, string task, CancellationToken expiry) : IDisposable
    {
        public bool IsHeld => !expiry.IsCancellationRequested;

        public LinkedListNode<Lease> Place => field ??= new LinkedListNode<Lease>(this);

        public void Dispose() => Place.List?.Remove(Place);

        public override string ToString() => $"{what} of task {task}";
    }
}
