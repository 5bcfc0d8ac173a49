// For each kind of error, fails the first, second, third ... disk operation that it can affect, up to the number that an undisturbed
// run has. Later operations of a long workload are sampled. A crash or power loss follows soon after the failure, later, and at the
// end of the run, and the disk must then meet the expectation. At the end, a second process also continues before the power fails.
// Each run starts on an empty disk or on one left by an interrupted workload, so that recovery operations fail too. What a recovery has
// to repair differs from crash to crash, so the first operations also fail after each of several power losses that tore a write.
//
// A sample of all operations consists of the commonest ones, and hardly ever has a deletion. So the first call from each place in the code
// also fails. A place is recognized by the task, the kind of call and of file, and the call that the task has made before. These cases
// leave out the crashes, which are most of the cost, and rely on the checks of the running workload.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;

namespace SimGraph.Properties.Storage;

/// <summary>Explores single failures of the disk.</summary>
/// <param name="worlds">Runs the worlds.</param>
/// <param name="limits">Bounds the exploration.</param>
/// <param name="seed">Seeds the sampling.</param>
internal sealed class FailureExplorer(WorldSeries worlds, StorageLimits limits, ulong seed)
{
    internal const string UnharmedProbe = "storage.unharmed-after-all-failures";

    private const int MomentsMax = 8;

    // The first operations are failed one by one. After them the gaps grow, so that a long workload is covered to its end.
    private const int OneByOne = 8;

    private const int TornDisksMax = 24;
    private const int RecoveryOperations = 2;
    private const double RecoveryShare = 0.6;

    // Counts the interruption that produced the initial disk, if there was one.
    private int _faultsBefore;

    private static readonly DiskFaultKind[] Kinds =
    [
        DiskFaultKind.FailedFlush, DiskFaultKind.WriteError, DiskFaultKind.FailedDirectoryFlush, DiskFaultKind.MetadataError,
        DiskFaultKind.Full, DiskFaultKind.ReadError,
    ];

    /// <summary>Explores every kind of failure.</summary>
    /// <param name="create">Creates the workload, identically on each call.</param>
    /// <param name="before">A workload that ran on the disk earlier and was interrupted; null for an empty disk.</param>
    public void Explore(Func<IStorageWorkload> create, IStorageWorkload? before)
    {
        DiskSnapshot disk = DiskSnapshot.Empty;
        object? adopted = null;
        if (before is not null)
        {
            var recording = new Recording(before);
            _faultsBefore = 1;
            if (!recording.Run(worlds, DiskSnapshot.Empty, "before the failures") || !FailRecoveries(create, recording))
            {
                return;
            }

            (disk, adopted) = recording.CutOff(seed);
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

        List<(DiskFaultKind Kind, long Nth)> firstCalls = [];
        List<(DiskFaultKind Kind, int Nth)> failures = ListFailures(Continued(), disk, firstCalls);
        double share = before is null ? 1 : 1 - RecoveryShare;
        if (!worlds.HasEnded
            && worlds.Sample(failures, limits, share).All(one => Fail(Continued(), create, disk, one.Kind, one.Nth, MomentsMax))
            && worlds.Sample(firstCalls, limits).All(one => FailWithoutCrash(Continued(), disk, one.Kind, one.Nth)))
        {
            worlds.Reached(UnharmedProbe);
        }
    }

    // Runs the workload without a failure, to count the operations that each kind can affect, and to list the first calls from each place.
    private List<(DiskFaultKind Kind, int Nth)> ListFailures(
        IStorageWorkload workload, DiskSnapshot disk, List<(DiskFaultKind Kind, long Nth)> firstCalls)
    {
        List<(DiskFaultKind Kind, int Nth)> failures = [];
        Dictionary<ulong, string> previous = [];
        HashSet<(ulong Task, string Call, string? Previous)> seen = [];
        worlds.Run(
            new WorldSetting(disk, workload.RunAsync)
            {
                FaultsBefore = _faultsBefore,
                Script = async (_, machine, _) =>
                {
                    Array.ForEach(Kinds, kind => machine.Disk.FailAt(kind, long.MaxValue));
                    machine.Disk.CallMayFail = call =>
                    {
                        (ulong task, string kind) = (call.Owner?.KindKey ?? 0, KindOf(call));
                        if (seen.Add((task, kind, previous.GetValueOrDefault(task))))
                        {
                            firstCalls.Add((call.Error, machine.Disk.OpportunitiesOf(call.Error) + 1));
                        }

                        previous[task] = kind;
                    };
                    await machine.Process!.Exited;
                    failures.AddRange(Kinds.SelectMany(kind => FailuresOf(kind, machine.Disk.OpportunitiesOf(kind))));
                },
            },
            () => new("without a failure", workload));
        return failures;
    }

    private static string KindOf(DiskOperation call) =>
        $"{call.GetType().Name} {call.OnlyReads} {call.IsDeletion} {string.Concat(call.Path.Where(char.IsLetter))}";

    private IEnumerable<(DiskFaultKind Kind, int Nth)> FailuresOf(DiskFaultKind kind, long operations)
    {
        for (int nth = 1, count = 0; nth <= operations && count < limits.FailuresMax; count++, nth += DrawDistance(kind, nth))
        {
            yield return (kind, nth);
        }
    }

    private bool FailRecoveries(Func<IStorageWorkload> create, Recording recording)
    {
        CrashPoint[] pending = [.. recording.Points.Where(static point => point.Disk.Pending > 0)];
        foreach (int number in worlds.Sample([.. Enumerable.Range(0, Math.Min(TornDisksMax, 2 * pending.Length))], limits, RecoveryShare))
        {
            ulong drawn = Seeds.Derive(seed, ~(ulong)number);
            CrashPoint point = pending[drawn % (ulong)pending.Length];
            DiskSnapshot torn = new SurvivalPatterns(point.Disk, subsetsMax: 0, chosenMax: 1, drawn).Worst().Last().Disk;
            for (int nth = 1; nth <= RecoveryOperations; nth++)
            {
                // A failed flush loses changes that stay visible, so it gets half of the attempts.
                DiskFaultKind kind = number % 2 == 0 ? DiskFaultKind.FailedFlush : Kinds[(drawn >> 32) % (ulong)Kinds.Length];
                IStorageWorkload workload = create();
                workload.Adopt(point.Expectation);
                if (!Fail(workload, create, torn, kind, nth, momentsMax: 0))
                {
                    return false;
                }
            }
        }

        return true;
    }

    private int DrawDistance(DiskFaultKind kind, int nth) =>
        1 + (int)(Seeds.Derive(seed, ((ulong)kind << 32) | (uint)nth) % (ulong)(1 + (nth / OneByOne)));

    private bool FailWithoutCrash(IStorageWorkload workload, DiskSnapshot disk, DiskFaultKind kind, long nth) => worlds.Run(
        new WorldSetting(disk, workload.RunAsync)
        {
            FaultsBefore = _faultsBefore,
            Script = async (_, machine, _) =>
            {
                machine.Disk.FailAt(kind, nth);
                await machine.Process!.Exited;
            },
        },
        () => new($"with {kind} injected at eligible operation {nth}", workload));

    private bool Fail(
        IStorageWorkload workload, Func<IStorageWorkload> create, DiskSnapshot disk, DiskFaultKind kind, int nth, int momentsMax)
    {
        var moments = new List<CrashPoint>();
        bool struck = false;
        bool continues = worlds.Run(
            new WorldSetting(disk, workload.RunAsync)
            {
                FaultsBefore = _faultsBefore,
                Script = async (_, machine, _) =>
                {
                    machine.Disk.FailAt(kind, nth);
                    int operations = 0;
                    machine.Disk.OperationLanding = () =>
                    {
                        // The first, second, fourth, eighth ... operation after the failure.
                        operations += machine.Disk.OpportunitiesOf(kind) >= nth ? 1 : 0;
                        if (operations > 0 && (operations & (operations - 1)) == 0 && moments.Count < momentsMax)
                        {
                            moments.Add(worlds.Capture(operations, machine, workload.CaptureExpectation()));
                        }
                    };
                    await machine.Process!.Exited;
                    machine.Disk.OperationLanding = null;
                    struck = machine.Disk.OpportunitiesOf(kind) >= nth;
                    moments.Add(worlds.Capture(operations, machine, workload.CaptureExpectation()));
                },
            },
            () => new($"with {kind} injected at eligible operation {nth}", workload));
        if (!continues || !struck)
        {
            return continues;
        }

        worlds.Count("storage.failures");
        foreach (CrashPoint moment in moments)
        {
            ulong drawn = Seeds.Derive(seed, ((ulong)kind << 56) | ((ulong)nth << 24) | (uint)moment.Number);
            bool isEnd = moment == moments[^1];
            var patterns = new SurvivalPatterns(moment.Disk, subsetsMax: 0, chosenMax: isEnd ? 2 : 1, drawn);
            foreach (Survivor survivor in isEnd ? patterns.All() : patterns.Worst())
            {
                if (!Check(workload, moment, survivor, _faultsBefore + 2, kind, nth))
                {
                    return false;
                }
            }
        }

        return RunSecondProcess(create(), moments[^1], kind, nth);
    }

    // After the failure, a second process continues on the same device without a power loss. Data that the failure lost is still visible,
    // and nothing flushes it again.
    private bool RunSecondProcess(IStorageWorkload workload, CrashPoint end, DiskFaultKind kind, int nth)
    {
        Survivor[] killed =
            [.. new SurvivalPatterns(end.Disk, subsetsMax: 0, chosenMax: 0, seed).All().Where(static survivor => !survivor.LosesPower)
                .Take(1)];
        foreach (Survivor left in killed)
        {
            var second = new ProcessAfterKill(worlds, Seeds.Derive(seed, (ulong)nth));
            if (second.Run(
                workload, new DiskOrigin(end, left), _faultsBefore + 2, runsToEnd: true,
                $"{kind} at eligible operation {nth}") is not { } moment)
            {
                return false;
            }

            foreach (Survivor survivor in second.Survivors(moment, chosenMax: 1))
            {
                if (!Check(workload, moment, survivor, _faultsBefore + 3, kind, nth))
                {
                    return false;
                }
            }
        }

        return true;
    }

    private bool Check(IStorageWorkload workload, CrashPoint moment, Survivor survivor, long faultsBefore, DiskFaultKind kind, int nth)
    {
        worlds.Count("storage.recoveries");
        return worlds.Run(
            WorldSetting.Recovery(workload, moment, survivor, faultsBefore),
            () => new(
                $"{kind} was injected at eligible operation {nth}, and {moment.Number} operations later "
                    + $"{(survivor.LosesPower ? "power loss" : "a crash")} followed",
                workload, survivor));
    }
}
