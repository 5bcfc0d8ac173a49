// A read replica fetches again whatever a restart has lost, so no comparison of results shows that its copy is not made durable. It would
// only start with an old copy, or with none, and could not answer until it has reached a member.

using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>Checks that a process without a log flushes what it has applied, while it runs and when it stops.</summary>
internal sealed class DurableCopy(Machine machine)
{
    private static readonly TimeSpan IdleMax = TimeSpan.FromSeconds(15);

    private ulong _awaited;
    private TimeSpan _idle;
    private bool _wasLate;

    private bool HasDiskFailed => machine.Process?.DiskRules is not { HasSeenFailure: false };

    /// <summary>Call it at intervals of the machine's own clock, while the process serves.</summary>
    public void Observe(ReplicatedStateMachine? state, TimeSpan interval)
    {
        if (state is null || HasDiskFailed)
        {
            return;
        }

        if (state.DurableIndex >= _awaited || machine.Disk.IsBusy || machine.Process!.IsStarving)
        {
            (_awaited, _idle) = (state.AppliedIndex, TimeSpan.Zero);
        }
        else if ((_idle += interval) > IdleMax)
        {
            Fail(state, $"its disk has been idle for {IdleMax.TotalSeconds} s");
        }
    }

    /// <summary>Runs the stop, which may give up its last flush after the limit.</summary>
    public async Task StopAsync(Func<Task> stop, Func<ReplicatedStateMachine?> state, TimeProvider clock, TimeSpan limit)
    {
        long begun = clock.GetTimestamp();
        await stop();
        _wasLate |= clock.GetElapsedTime(begun) >= limit;
        if (state() is { } stopped && stopped.DurableIndex < stopped.AppliedIndex && !HasDiskFailed && !_wasLate)
        {
            Fail(stopped, "it has stopped in time");
        }
    }

    private void Fail(ReplicatedStateMachine state, string reason) => machine.World.Fail(
        ViolationClass.Safety, "state.not-flushed",
        $"{machine.Name} has applied entry {state.AppliedIndex}, and {reason}, but its tables end at entry {state.DurableIndex}");
}
