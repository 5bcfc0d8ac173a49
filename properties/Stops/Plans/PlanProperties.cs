using SimGraph.Properties.Backup;
using SimGraph.Properties.Cluster;
using SimGraph.Properties.Discovery;
using SimGraph.Properties.Fanout;
using SimGraph.Properties.Http;
using SimGraph.Properties.Queries;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Stops;
using SimGraph.Simulation.Suites;
using Xunit;

namespace SimGraph.Tests.Stops.Plans;

/// <summary>
/// Every invariant of a scenario holds for every generated plan: acknowledged writes survive, replicas agree, histories are linearizable,
/// deleted data stays deleted, both ends of an edge list it, backups restore, nothing outlives a stop, and no wait has lost its token.
/// A failing plan is shrunk and printed as code. Nightly runs set SIMGRAPH_PLANS_SEED for other plans and SIMGRAPH_PLANS_FACTOR for more.
/// </summary>
public sealed class PlanProperties
{
    private const int DeterminismPlans = 5;

    private static readonly PlanSubject[] Subjects =
    [
        new(
            new ClusterScenario(), 80, "script.Crash", "script.PowerLoss", "script.Stop", "raft.leader-elected",
            "raft.suffix-truncated", "repl.snapshot-installed", "session.duplicate-request", "wal.tail-cut"),
        new(
            new FanoutScenario(), 40, "crash", "wipe", "fanout.gap-found", "fanout.state-installed", "fanout.source-changed",
            "fanout.malformed"),
        new(new BackupScenario(), 25, "script.Crash", "backup.taker-down", "backup.taken-while-writing"),
        new(new DiscoveryScenario(), 40, "script.Crash", "script.Split", "discovery.member-died", "discovery.member-came-back"),
        new(
            new QueryScenario(), 40, "query.abandoned-full", "query.cancelled-in-the-middle", "query.pool-stopped-with-work",
            "query.handler-running-at-unsubscribe"),
        new(new HttpScenario(), 15),
    ];

    public PlanProperties() => Assert.SkipWhen(SuiteExploration.Current is not null, "a soak session explores the scenarios directly");

    public static TheoryData<string> Names => new(
        from subject in Subjects
        let name = subject.Scenario.Name
        select NightlyAttribute.MarkIf(name != "discovery", "properties", new TheoryDataRow<string>(name)));

    [Theory, Slow]
    [MemberData(nameof(Names))]
    public void All_invariants_hold_for_every_plan(string name)
    {
        PlanSubject subject = SubjectOf(name);
        var met = new SortedDictionary<string, int>(StringComparer.Ordinal);
        void Count(RunResult result)
        {
            IEnumerable<string> shown = result.Faults.Where(fault => fault.Value > 0).Select(fault => fault.Key)
                .Concat(result.Probes.Where(probe => probe.Value.Hits > 0).Select(probe => probe.Key));
            foreach (string one in shown)
            {
                met[one] = met.GetValueOrDefault(one) + 1;
            }
        }

        Try(subject, subject.Plans * NightlySettings.Read("SIMGRAPH_PLANS_FACTOR", 1), run => Run(subject, run), Count);
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"{name}, of {subject.Plans} plans: {string.Join(", ", met.Select(one => $"{one.Value} {one.Key}"))}");
        Assert.SkipWhen(MutantTrial.Current is not null, "mutants may keep a state from being reached");
        Assert.All(subject.Met, one => Assert.True(met.ContainsKey(one), $"no plan reached {one}"));
    }

    [Theory, Nightly("properties")]
    [MemberData(nameof(Names))]
    public void The_same_plan_gives_the_same_hash(string name)
    {
        PlanSubject subject = SubjectOf(name);
        Try(subject, DeterminismPlans, run =>
        {
            RunResult result = Run(subject, run);
            Assert.Equal(result.Hash, Run(subject, run).Hash);
            return result;
        });
    }

    private static PlanSubject SubjectOf(string name) => Subjects.Single(one => one.Scenario.Name == name);

    private static void Try(PlanSubject subject, int plans, Func<FailingCase, RunResult> run, Action<RunResult>? onResult = null)
    {
        var check = new PropertyCheck<FailingCase>(PlannedRuns.Of(subject.Scenario, Profiles.Swarm), run)
        {
            OnResult = onResult,
            Trial = MutantTrial.OfPlans,
        };
        if (check.FindFailure(TestSeed.Take("SIMGRAPH_PLANS_SEED"), plans) is { } failure)
        {
            Assert.Fail($"{failure.Violation}\n{RegressionTest.PlanOf(failure.Plan)}");
        }
    }

    private static RunResult Run(PlanSubject subject, FailingCase run)
    {
        var request = new ScenarioRequest { Seed = run.Seed, Choices = run.CreateChoices() };
        return subject.Scenario.Run(request, run.Plan).Result;
    }
}
