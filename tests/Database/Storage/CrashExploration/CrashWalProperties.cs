using FsCheck;
using FsCheck.Fluent;
using SimGraph.Properties.Storage;
using SimGraph.Properties.Storage.Wal;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Storage.CrashExploration;

public sealed class CrashWalProperties
{
    private static readonly StorageLimits Limits = StorageLimits.Of(Profiles.Lite);

    [Fact, Slow]
    public void Every_crash_in_any_workload_preserves_acknowledged_entries() =>
        Check(
            30, StorageSize.Small,
            (worlds, plan) => new CrashExplorer(worlds, Limits with { DepthMax = 2 }, seed: 3).Explore(_ => new WalWorkload(plan)));

    [Fact, Nightly("seeds")]
    public void Every_disk_failure_in_any_workload_preserves_acknowledged_entries() =>
        Check(
            10, StorageSize.Small,
            (worlds, plan) => new FailureExplorer(worlds, Limits, seed: 3).Explore(() => new WalWorkload(plan), new WalWorkload(plan)));

    [Fact]
    public void The_log_survives_many_restarts_in_any_workload() => Check(15, StorageSize.Medium, (worlds, plan) =>
    {
        const int Lives = 8;
        new LivesExplorer(worlds, seed: 3)
            .Explore(
                [.. Enumerable.Range(0, Lives)
                    .Select(life => new LifePlan(plan, DiskFaultOptions.None, 1 + (life * 13), (LifeEnd)(life % 3)))]);
    });

    [Fact]
    public void The_log_detects_flipped_bits_in_any_workload() =>
        Check(10, StorageSize.Small, (worlds, plan) => new RotExplorer(worlds, Limits, seed: 3).Explore(new WalWorkload(plan)));

    [Fact]
    public void Plans_shrink_to_the_one_operation_that_matters()
    {
        WalPlan[] plans = [.. Enumerable.Range(0, 60).Select(seed => WalPlans.Draw((ulong)seed, StorageSize.Large)).Where(Matters)];
        Assert.InRange(plans.Length, 20, 60);
        Assert.All(plans, large =>
        {
            WalPlan plan = large;
            while (WalPlans.Shrink(plan).FirstOrDefault(Matters) is { } smaller)
            {
                plan = smaller;
            }

            Assert.Equal(
                "segments of 20000, queue of 64, 0 zeros ahead, compressed from 0, settles before it stops: overwrite 0 by 1x0",
                plan.ToString());
        });

        static bool Matters(WalPlan plan) => plan.Operations.Any(operation => operation.Kind == WalOperationKind.Overwrite);
    }

    private static void Check(int tests, StorageSize size, Action<WorldSeries, WalPlan> explore) => FsCheck.Check.One(
        TestSeed.Config.WithMaxTest(tests),
        Prop.ForAll(WalPlans.Of(size), plan =>
        {
            var worlds = new WorldSeries(new ScenarioRequest { Seed = 3 }, seed: 3, chancePoints: true, static _ => false);
            explore(worlds, plan);
            Violation? violation = worlds.Violation;
            return violation is null ? true : throw new InvalidOperationException($"{violation.Name}: {violation.Message}");
        }));
}
