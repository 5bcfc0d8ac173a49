using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Storage;

/// <summary>After a process is killed, runs a second one on the data left in the page cache, until the power fails.</summary>
/// <param name="worlds">Runs the worlds.</param>
/// <param name="seed">Seeds the sampling.</param>
internal sealed class SecondProcess(WorldSeries worlds, ulong seed)
{
    /// <summary>Runs the second process until the power fails.</summary>
    /// <param name="workload">The second process's workload.</param>
    /// <param name="adopted">The first process's expectation, which the workload adopts.</param>
    /// <param name="killed">The disk that the first process left.</param>
    /// <param name="faultsBefore">The number of faults that led to that disk.</param>
    /// <param name="runsToEnd">
    /// If true, the power fails after the workload has finished; otherwise as soon as its expectation differs from the adopted one.
    /// </param>
    /// <param name="where">Describes where the first process was killed.</param>
    /// <returns>The moment of the power loss, or null when the series has ended.</returns>
    public CrashPoint? Run(IStorageWorkload workload, object adopted, Survivor killed, long faultsBefore, bool runsToEnd, string where)
    {
        CrashPoint? moment = null;
        workload.Adopt(adopted);
        worlds.Count("storage.crashes-in-a-row");
        return worlds.Run(
            new WorldSetting(killed.Disk, workload.RunAsync)
            {
                FaultsBefore = faultsBefore,
                Script = async (_, machine, _) =>
                {
                    if (runsToEnd)
                    {
                        await machine.Process!.Exited;
                        moment = new CrashPoint(0, machine.Disk.TakeSnapshot(), workload.Expectation);
                    }
                    else
                    {
                        moment = await Moments.WhenCertainAsync(machine, workload, adopted);
                    }
                },
            },
            () => $"while another process continued after {where}; survivor: {killed}\n{workload.Describe()}") ? moment : null;
    }

    /// <summary>The worst survivors of a power loss at that moment.</summary>
    public IEnumerable<Survivor> Survivors(CrashPoint moment) =>
        new SurvivalPatterns(moment.Disk, subsetsMax: 0, chosenMax: 1, seed).Worst();
}
