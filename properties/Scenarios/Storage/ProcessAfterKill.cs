using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Storage;

/// <summary>After a process is killed, runs a second one on the data left in the page cache, until the power fails.</summary>
/// <param name="worlds">Runs the worlds.</param>
/// <param name="seed">Seeds the sampling.</param>
internal sealed class ProcessAfterKill(WorldSeries worlds, ulong seed)
{
    /// <summary>Runs the second process until the power fails.</summary>
    /// <param name="workload">The second process's workload.</param>
    /// <param name="killed">The end of the first process, whose expectation the workload adopts.</param>
    /// <param name="faultsBefore">The number of faults that led to that disk.</param>
    /// <param name="runsToEnd">
    /// If true, the power fails after the workload has finished; otherwise as soon as its expectation differs from the adopted one.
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
                        moment = await Moments.WhenCertainAsync(worlds, machine, workload, adopted);
                    }
                },
            },
            () => new($"while another process continued after {where}", workload, killed.Survivor))
            ? moment : null;
    }

    /// <summary>The worst survivors of a power loss at that moment.</summary>
    public IEnumerable<Survivor> Survivors(CrashPoint moment) =>
        new SurvivalPatterns(moment.Disk, subsetsMax: 0, chosenMax: 1, seed).Worst();
}
