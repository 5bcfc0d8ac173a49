using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties;

/// <summary>What holds for the state of every member and read replica.</summary>
internal static class StateChecks
{
    /// <summary>The log is cut at such a position. A wrong one loses data only if the process ends before the next flush.</summary>
    public static void RequireDurable(Machine machine, ReplicatedStateMachine state, LogPosition position)
    {
        if (position.Index > state.DurableIndex)
        {
            machine.World.Fail(
                ViolationClass.Safety, "state.not-durable",
                $"{machine.Name} takes its state for durable up to entry {position.Index}, and its tables end at {state.DurableIndex}");
        }
    }

    /// <summary>Whether the disk has table files that the tree neither uses nor is about to delete.</summary>
    public static bool HasOrphanTables(Machine machine, ReplicatedStateMachine? state) => state?.Statistics is { } tree
        && machine.Disk.Files().Count(static path => path.EndsWith(".sst", StringComparison.Ordinal))
            > tree.Levels.Sum(static level => level.Tables) + tree.TablesToDelete;

    /// <summary>After a stop that timed out, only late tasks are left: one of them must not keep the others from being stopped.</summary>
    public static void RequireAllToldToStop(Machine machine)
    {
        if (machine.Process?.Ledger.Snapshot().FirstOrDefault(IsRunningOn) is { } task)
        {
            machine.World.Fail(ViolationClass.Leak, "leak.not-told-to-stop", $"the stop of {machine.Name} timed out, and left out {task}");
        }

        static bool IsRunningOn(LedgerEntry entry) => entry.Stopping is { CanBeCanceled: true, IsCancellationRequested: false };
    }

    /// <summary>After a stop, every reader has ended. What it has not released has kept old versions and tables all along.</summary>
    public static void RequireReleased(Machine machine, ReplicatedStateMachine? state)
    {
        if (state is { Unreleased: not (0, 0) and (int snapshots, int tables) })
        {
            machine.World.Fail(
                ViolationClass.Leak, "leak.not-released",
                $"{machine.Name} has stopped, and readers still hold {snapshots} snapshots and {tables} tables of its state");
        }
    }
}
