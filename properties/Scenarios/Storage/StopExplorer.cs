// Requests a stop at the first, second, third ... operation. The disk hangs from that moment on; or it becomes full, and the stop is
// requested a little later; or the operation fails, so that the stop meets the handling of an error. Every call in progress must end soon
// (Promptness), the component's own stop must take no longer than the disk, and the disk must then meet the expectation. Each run starts on
// an empty disk or on one left by an interrupted workload, so that recoveries are interrupted too.

using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Storage;

/// <summary>Explores stops at every moment of a workload while the disk hangs, is full or fails.</summary>
/// <param name="worlds">Runs the worlds.</param>
/// <param name="limits">Bounds the exploration.</param>
/// <param name="seed">Seeds the sampling.</param>
internal sealed class StopExplorer(WorldSeries worlds, StorageLimits limits, ulong seed)
{
    internal const string StoppedProbe = "storage.stopped-in-trouble";

    private static readonly TimeSpan TroubleTime = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan FullTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromMinutes(10);

    // Counts the interruption that produced the initial disk, if there was one.
    private int _faultsBefore;

    private enum Trouble
    {
        Hangs,
        IsFull,
        Fails,
    }

    /// <summary>Explores every moment, or a sample when there are many.</summary>
    /// <param name="create">Creates the workload, identically on each call.</param>
    /// <param name="before">A workload that ran on the disk earlier and was interrupted; null for an empty disk.</param>
    public void Explore(Func<IStorageWorkload> create, IStorageWorkload? before)
    {
        DiskSnapshot disk = DiskSnapshot.Empty;
        object? adopted = null;
        if (before is not null)
        {
            if (Recording.CutOff(worlds, before, seed, "before the stops") is not { } cut)
            {
                return;
            }

            (disk, adopted) = cut;
            _faultsBefore = 1;
        }

        IStorageWorkload Continued()
        {
            IStorageWorkload workload = create();
            if (adopted is not null)
            {
                workload.Adopt(adopted);
            }

            return workload;
        }

        // This stop comes after the end of the workload, so its run only counts the operations.
        if (!Stop(Continued(), disk, int.MaxValue, out int operations))
        {
            return;
        }

        foreach (int nth in worlds.Sample([.. MomentsUpTo(operations).Take(limits.StopsMax)], limits))
        {
            if (!Stop(Continued(), disk, nth, out _))
            {
                return;
            }
        }
    }

    // Each of the first operations, which open the component, and a sample of the rest.
    private IEnumerable<int> MomentsUpTo(int operations)
    {
        for (int nth = 1; nth <= operations; nth += nth < limits.StopsMax / 2 ? 1 : 1 + (int)(Seeds.Derive(seed, (ulong)nth) % 8))
        {
            yield return nth;
        }
    }

    // Operations that start after the cancellation hang; earlier ones do not.
    private static void HangIf(bool hangs, Machine machine)
    {
        if (hangs)
        {
            machine.Disk.StallFor(TroubleTime);
        }
    }

    private static string How(Trouble trouble) => trouble switch
    {
        Trouble.Hangs => "when the disk began to hang",
        Trouble.IsFull => $"{FullTime} after the disk became full",
        _ => "when a call of the disk failed",
    };

    private bool Stop(IStorageWorkload workload, DiskSnapshot disk, int nth, out int operationsBefore)
    {
        CrashPoint? end = null;
        bool reached = false;
        int operations = 0;
        var trouble = (Trouble)(Seeds.Derive(~seed, (ulong)nth) % (ulong)Enum.GetValues<Trouble>().Length);
        Machine? computer = null;
        bool continues = worlds.Run(
            new WorldSetting(disk, async (platform, stop) =>
            {
                using TokenSubscription subscription = stop.Subscribe(_ => HangIf(reached && trouble == Trouble.Hangs, computer!), null);
                await workload.RunAsync(platform, stop);
            })
            {
                FaultsBefore = _faultsBefore,
                Script = async (_, machine, harness) =>
                {
                    computer = machine;
                    await Moments.WhenAsync(machine, () =>
                    {
                        if (++operations == nth && trouble == Trouble.Fails)
                        {
                            machine.Disk.FailLatestCall();
                        }

                        return reached |= operations == nth;
                    });
                    if (reached && trouble == Trouble.IsFull)
                    {
                        // Until the stop is requested, writers that need space fill up their buffers.
                        machine.Disk.FillFor(TroubleTime);
                        await harness.Clock.DelayAsync(FullTime, CancellationToken.None);
                    }

                    await machine.StopAsync(StopTimeout);
                    end = worlds.Capture(operations, machine, workload.CaptureExpectation());
                },
            },
            () => new(reached ? $"stop requested {How(trouble)}, at operation {nth}" : "before any stop was requested", workload));
        operationsBefore = operations;
        if (!continues || !reached)
        {
            return continues;
        }

        worlds.Count("storage.stops");
        worlds.Reached(StoppedProbe);
        foreach (Survivor survivor in new SurvivalPatterns(end!.Disk, subsetsMax: 0, chosenMax: 1, Seeds.Derive(seed, (ulong)nth)).Worst())
        {
            worlds.Count("storage.recoveries");
            if (!worlds.Run(
                WorldSetting.Recovery(workload, end, survivor, _faultsBefore + 2),
                () => new($"stopped {How(trouble)}, at operation {nth}", workload, survivor)))
            {
                return false;
            }
        }

        return true;
    }
}
