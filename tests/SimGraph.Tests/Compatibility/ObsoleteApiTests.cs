using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Backup;
using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Discovery;
using SimGraph.Properties.Fanout;
using SimGraph.Properties.Faults;
using SimGraph.Properties.Http;
using SimGraph.Properties.Linearizability;
using SimGraph.Properties.Linearizability.Formats;
using SimGraph.Properties.Queries;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using Xunit;

#pragma warning disable CS0618 // This file uses only the API of commit b7829e1.

namespace SimGraph.Tests.Compatibility;

public sealed class ObsoleteApiTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static WorldOptions Options => new() { Seed = 1 };

    [Theory]
    [InlineData("a", long.MaxValue, Verdict.Linearizable)]
    [InlineData("b", long.MaxValue, Verdict.NotLinearizable)]
    [InlineData("a", 1, Verdict.Unknown)]
    public void A_history_gets_its_verdict(string read, long steps, Verdict expected)
    {
        string[] lines =
        [
            """{:process 0, :type :invoke, :f :put, :key "k", :value "a"}""",
            """{:process 0, :type :ok, :f :put, :key "k", :value "a"}""",
            """{:process 1, :type :invoke, :f :get, :key "k", :value nil}""",
            $$"""{:process 1, :type :ok, :f :get, :key "k", :value "{{read}}"}""",
        ];

        HistoryReport report = HistoryModels.All[1].Check("test", lines, new CheckLimits { StepsMax = steps });

        Assert.Equal((expected, 2), (report.Verdict, report.Operations));
        Assert.Equal(expected == Verdict.NotLinearizable, report is { Explanation: not null, Picture: not null });
    }

    [Fact]
    public void Bad_input_throws_the_public_exceptions()
    {
        Assert.Equal(1, Assert.Throws<HistoryFormatException>(() => HistoryModels.All[2].Check("test", ["?"], new CheckLimits())).Line);
        Assert.Throws<ArgumentException>(new CheckLimits { MemoryBytesMax = 0 }.Validate);
    }

    [Fact]
    public void A_plan_takes_each_kind_of_fault() => Assert.All(Enum.GetValues<MachineFaultKind>(), static kind =>
    {
        var plan = new HttpPlan { Faults = [new MachineFault(Second, kind, 1, 2, 3 * Second)] };
        var (at, planned, machine, other, duration) = plan.Faults[0];
        Assert.Equal((Second, $"{kind}", 1, 2, 3 * Second), (at, $"{planned}", machine, other, duration));
    });

    [Fact, Slow]
    public void The_static_run_of_a_cluster_reports_its_history()
    {
        List<string> history = [];
        ClusterScenario.Run(Options, new ClusterPlan { SafetyTime = Second }, history.Add);

        HistoryReport report = HistoryModels.All.Single(static model => model.Name == "graph").Check("run", history, new CheckLimits());
        Assert.True(report is { Verdict: Verdict.Linearizable, Operations: > 0 });
    }

    [Fact, Slow]
    public void Each_scenario_has_a_static_run()
    {
        ScenarioOutcome[] outcomes =
        [
            ClusterScenario.Run(Options, new ClusterPlan { SafetyTime = Second }),
            BackupScenario.Run(Options, new BackupPlan()),
            DiscoveryScenario.Run(Options, new DiscoveryPlan()),
            FanoutScenario.Run(Options, new FanoutPlan()),
            HttpScenario.Run(Options, new HttpPlan()),
            QueryScenario.Run(Options, (QueryPlan)new QueryScenario().Plan(new ScenarioRequest { Seed = 1 })),
        ];

        Assert.All(outcomes, static outcome => Assert.True(outcome.Result is { Violation: null, Steps: > 0 }));
    }

    [Fact]
    public void Consensus_needs_no_incarnations()
    {
        var member = new Member(new NodeId(1), "n1:1", 7);
        (NodeId id, string address, byte priority) = member;
        var members = new Membership([member, new Member(new NodeId(2), "n2:1")], []);
        var options = new ConsensusOptions { Self = id, Members = members };
        var core = new ConsensusCore(options, new ConsensusState(), new Random(1), new NoProbes());
        List<ConsensusMessage> messages = [new() { Kind = MessageKind.Heartbeat, From = new NodeId(2), To = id, Term = 5 }];

        messages.ForEach(core.Step);

        Assert.Equal(("n1:1", (byte)7, 5UL), (address, priority, core.Term));
    }
}
