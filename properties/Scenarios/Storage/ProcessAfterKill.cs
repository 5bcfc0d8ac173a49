using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Storage;

/// <summary>After a process is killed, runs a second one on the data left in the page cache, until the power fails.</summary>
/// <param name="worlds">Runs the worlds.</param>
/// <param name="seed">Seeds the sampling.</param>
internal sealed class ProcessAfterKill(WorldSeries worlds, ulong seed)
{
    private const int RecoveryChangesMax = 24;

    /// <summary>Runs the second process until the power fails.</summary>
    /// <param name="workload">The second process's workload.</param>
    /// <param name="killed">The end of the first process, whose expectation the workload adopts.</param>
    /// <param name="faultsBefore">The number of faults that led to that disk.</param>
    /// <param name="runsToEnd">
    /// If true, the power fails after the workload has finished; otherwise at the latest when its expectation differs from the adopted
    /// one.
    /// </param>
    /// <param name="where">Describes where the first process was killed.</param>
    /// <returns>The moment of the power loss, or null when the series has ended.</returns>
    public CrashPoint? Run(IStorageWorkload workload, DiskOrigin killed, long faultsBefore, bool runsToEnd, string where)
    {
        CrashPoint? moment = null;
        object adopted = killed.Point.Expectation;
        workload.Adopt(adopted);
        worlds.Count("storage.crashes-in-a-row");
        return worlds.Run(
            new WorldSetting(killed.Survivor.Disk, workload.RunAsync)
            {
                Origin = killed,
                FaultsBefore = faultsBefore,
                Script = async (_, machine, _) =>
                {
                    if (runsToEnd)
                    {
                        await machine.Process!.Exited;
                        moment = worlds.Capture(0, machine, workload.CaptureExpectation());
                    }
                    else
                    {
                        moment = await Moments.WhenCertainAsync(worlds, machine, workload, adopted, DrawChangesMax(killed));
                    }
                },
            },
            () => new($"while another process continued after {where}", workload, killed.Survivor))
            ? moment : null;
    }

    /// <summary>The worst survivors of a power loss at that moment.</summary>
    public IEnumerable<Survivor> Survivors(CrashPoint moment, int chosenMax) =>
        new SurvivalPatterns(moment.Disk, subsetsMax: 0, chosenMax, Seeds.Derive(seed, (ulong)moment.Id)).Worst();

    /// <summary>Half of the power losses interrupt the recovery, whose changes may rely on data that it has not made durable yet.</summary>
    private long DrawChangesMax(DiskOrigin killed) =>
        (long)(Seeds.Derive(seed, (ulong)killed.Point.Number) % (2 * RecoveryChangesMax)) is < RecoveryChangesMax and var changes
            ? 1 + changes : long.MaxValue;
}
