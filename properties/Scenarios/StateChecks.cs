using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties;

/// <summary>Invariants of the state of every member and read replica.</summary>
internal static class StateChecks
{
    /// <summary>
    /// Checks a position at which the log is truncated. A wrong one would lose data only if the process ended before the next flush.
    /// </summary>
    public static void RequireDurable(Machine machine, ReplicatedStateMachine state, LogPosition position)
    {
        if (position.Index > state.DurableIndex)
        {
            machine.World.Fail(
                ViolationClass.Safety, "state.not-durable",
                $"{machine.Name} considers its state durable up to entry {position.Index}, but its tables end at {state.DurableIndex}");
        }
    }

    /// <summary>Whether the disk has table files that the tree neither uses nor is about to delete.</summary>
    public static bool HasOrphanTables(Machine machine, ReplicatedStateMachine? state) => state?.Statistics is { } tree
        && machine.Disk.Files().Count(static path => path.EndsWith(".sst", StringComparison.Ordinal))
            > tree.Levels.Sum(static level => level.Tables) + tree.TablesToDelete;

    /// <summary>
    /// After a stop has timed out, every remaining task must have been cancelled: one slow task must not keep the others from being
    /// stopped.
    /// </summary>
    public static void RequireAllCancelled(Machine machine, Func<LedgerEntry, bool> isOfOtherOwner)
    {
        if (machine.Process?.Ledger.Snapshot().FirstOrDefault(entry => IsRunningOn(entry) && !isOfOtherOwner(entry)) is { } task)
        {
            machine.World.Fail(ViolationClass.Leak, "leak.not-told-to-stop", $"the stop of {machine.Name} timed out and skipped {task}");
        }

        static bool IsRunningOn(LedgerEntry entry) => entry.Stopping is { CanBeCanceled: true, IsCancellationRequested: false };
    }

    /// <summary>After a stop, every reader has ended. Anything still unreleased has been pinning old versions and tables.</summary>
    public static void RequireReleased(Machine machine, ReplicatedStateMachine? state)
    {
        if (state is { Unreleased: not (0, 0) and (int snapshots, int tables) })
        {
            machine.World.Fail(
                ViolationClass.Leak, "leak.not-released",
                $"{machine.Name} has stopped, but readers still hold {snapshots} snapshots and {tables} tables of its state");
        }
    }
}
