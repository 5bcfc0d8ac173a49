// Crashes at every disk operation. The workload is recorded once, and at every crash point each possible survivor (SurvivalPatterns) is
// recovered in its own world. A killed process leaves more than a power loss, because the next process sees unflushed data. So at every
// crash point, a killed process is also followed by a second one, and by a power loss as soon as that process has read the data: it must
// have made everything it found durable. Recovery is then explored the same way: one survivor is drawn, and another workload continues from
// it and is recorded in turn.
//
// Based on Pillai et al. (OSDI 2014) and Mohan et al., "Finding Crash-Consistency Bugs with Bounded Black-Box Crash Testing" (OSDI 2018).

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;

namespace SimGraph.Properties.Storage;

/// <summary>Explores crashes at every moment of a workload.</summary>
/// <param name="worlds">Runs the worlds.</param>
/// <param name="limits">Bounds the exploration.</param>
/// <param name="seed">Seeds the sampling.</param>
internal sealed class CrashExplorer(WorldSeries worlds, StorageLimits limits, ulong seed)
{
    internal const string ExploredProbe = "storage.crash-point-explored";
    internal const string RecoveryExploredProbe = "storage.recovery-explored";

    // Identical survivors with the same expectation need no second recovery.
    private readonly HashSet<(UInt128 Digest, int Expectation)> _seen = [];
    private readonly Dictionary<object, int> _expectations = new(ReferenceEqualityComparer.Instance);

    /// <summary>Explores a workload on an empty disk, and the recoveries that follow it.</summary>
    /// <param name="create">
    /// Creates the workload for a depth, identically on each call. Each workload after the first adopts the previous one's expectation.
    /// </param>
    public void Explore(Func<int, IStorageWorkload> create)
    {
        DiskSnapshot disk = DiskSnapshot.Empty;
        object? adopted = null;
        for (int depth = 0; depth < limits.DepthMax; depth++)
        {
            IStorageWorkload workload = create(depth);
            if (adopted is not null)
            {
                workload.Adopt(adopted);
                worlds.Reached(RecoveryExploredProbe);
            }

            var recording = new Recording(workload);
            if (!recording.Run(worlds, disk, $"depth {depth}", faultsBefore: depth)
                || !Recover(workload, recording.Points, depth, () => create(depth + 1)))
            {
                return;
            }

            CrashPoint point = recording.Points[(int)(Seeds.Derive(seed, (ulong)depth) % (ulong)recording.Points.Count)];

            // A killed process counts too: the next process sees what it left in the page cache, and a power loss discards that.
            ulong drawn = Seeds.Derive(~seed, (ulong)depth);
            Survivor[] survivors = [.. new SurvivalPatterns(point.Disk, subsetsMax: 0, chosenMax: 2, drawn).All()];
            disk = survivors[drawn % (ulong)survivors.Length].Disk;
            adopted = point.Expectation;
        }
    }

    private bool Recover(IStorageWorkload workload, IReadOnlyList<CrashPoint> points, int depth, Func<IStorageWorkload> next)
    {
        int each = Math.Max(4, limits.RecoveriesMax / points.Count);
        int chosen = Math.Min(limits.ChosenMax, each / 2);
        foreach (CrashPoint point in worlds.Sample(points, limits, share: 1.0 / limits.DepthMax))
        {
            worlds.Count("storage.crash-points");
            var patterns = new SurvivalPatterns(
                point.Disk, Math.Min(limits.SubsetsMax, each - chosen), chosen,
                Seeds.Derive(seed, ((ulong)depth << 32) | (uint)point.Number));
            foreach (Survivor survivor in patterns.All())
            {
                string where = $"before operation {point.Number} took effect (depth {depth}, one of {points.Count} crash points)";
                if ((IsNew(survivor, point.Expectation) && !Check(workload, point, survivor, faultsBefore: depth + 1, where))
                    || (!survivor.LosesPower && !CrashTwice(next(), new DiskOrigin(point, survivor), faultsBefore: depth + 1, where)))
                {
                    return false;
                }
            }

            worlds.Reached(ExploredProbe);
        }

        return true;
    }

    private bool Check(IStorageWorkload workload, CrashPoint point, Survivor survivor, long faultsBefore, string where)
    {
        worlds.Count("storage.recoveries");
        return worlds.Run(
            WorldSetting.Recovery(workload, point, survivor, faultsBefore),
            () => new($"after {(survivor.LosesPower ? "power loss" : "a crash")} {where}", workload, survivor));
    }

    // The power fails as soon as the second process's expectation differs from the one it adopted.
    private bool CrashTwice(IStorageWorkload workload, DiskOrigin killed, long faultsBefore, string where)
    {
        var second = new ProcessAfterKill(worlds, seed);
        if (second.Run(workload, killed, faultsBefore, runsToEnd: false, $"a crash {where}") is not { } moment)
        {
            return false;
        }

        foreach (Survivor survivor in second.Survivors(moment, chosenMax: 4))
        {
            string both = $"at operation {moment.Number} of the process that continued after a crash {where}";
            if (IsNew(survivor, moment.Expectation) && !Check(workload, moment, survivor, faultsBefore + 1, both))
            {
                return false;
            }
        }

        return true;
    }

    private bool IsNew(Survivor survivor, object expectation)
    {
        if (!survivor.LosesPower)
        {
            return true;
        }

        if (!_expectations.TryGetValue(expectation, out int number))
        {
            number = _expectations.Count;
            _expectations.Add(expectation, number);
        }

        bool isNew = _seen.Add((survivor.Disk.Digest(), number));
        if (!isNew)
        {
            worlds.Count("storage.same-survivors");
        }

        return isNew;
    }
}
