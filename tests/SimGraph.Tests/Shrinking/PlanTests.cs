using SimGraph.Properties;
using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Shrinking;

/// <summary>Tests the serialization of plans as text, as C# code and in artifacts.</summary>
public sealed class PlanTests
{
    private const int Seeds = 50;

    public static TheoryData<string> Planned { get; } = new(
        from scenario in ScenarioCatalog.All.OfType<IPlannedScenario>()
        select NightlyAttribute.MarkIf(scenario.Name != "cluster", "seeds", new TheoryDataRow<string>(scenario.Name)));

    [Theory, Slow]
    [MemberData(nameof(Planned))]
    public void A_round_tripped_plan_produces_the_same_run(string name)
    {
        IPlannedScenario scenario = ScenarioCatalog.All.OfType<IPlannedScenario>().Single(candidate => candidate.Name == name);
        for (ulong seed = 1; seed <= Seeds; seed++)
        {
            string text = PlanText.Write(scenario.Plan(new ScenarioRequest { Seed = seed }));
            Assert.Equal(text, PlanText.Write(PlanText.Read(text, scenario.PlanType)));
        }

        var request = new ScenarioRequest { Seed = 1 };
        object read = PlanText.Read(PlanText.Write(scenario.Plan(request)), scenario.PlanType);
        Assert.Equal(scenario.Run(request).Result.Hash, scenario.Run(request, read).Result.Hash);
    }

    [Theory]
    [InlineData("")]
    [InlineData("{")]
    [InlineData("null")]
    [InlineData("""{ "Nodes": "three" }""")]
    public void Text_that_is_not_a_plan_is_refused(string text) =>
        Assert.Throws<UsageException>(() => PlanText.Read(text, typeof(ClusterPlan)));

    [Fact]
    public void A_record_at_its_default_keeps_the_numbers_that_have_shrunk()
    {
        var plan = new ClusterPlan { Clients = new() { Count = 1, ReadPercent = 7 } };

        Assert.Equal(
            [new ClientPlan { Count = 1 }], PlanEdits.ToPlainer(plan).Select(static edit => ((ClusterPlan)edit.Plan).Clients).Distinct());
    }

    [Fact]
    public void A_plan_is_written_as_a_test_that_compiles() => AssertIsWritten(new ClusterScenario(), Case(), "WrittenRegression");

    [Fact]
    public void A_plan_with_generic_nested_and_global_types_is_written_as_a_test_that_compiles()
    {
        var plan = new Bakery.Plan(
            [new Bakery.Order<string>("rye \"new\"\n", TimeSpan.Zero)],
            [new Bakery.Order<Bakery.Size>(Bakery.Size.Large, TimeSpan.Zero),
            new Bakery.Order<Bakery.Size>((Bakery.Size)3, TimeSpan.Zero)],
            [new Bakery.Order<decimal?[]>([1.5M, null], TimeSpan.Zero)],
            [new Bakery.Order<char>('\'', TimeSpan.Zero)],
            [new Violation(ViolationClass.Leak, "oven", "hot", 1, TimeSpan.Zero)],
            []);
        AssertIsWritten(new Bakery.Scenario<Dictionary<string, int>>(), FailingCase.Of(1, plan), "WrittenRegressionOfUnusualTypes");
    }

    [Fact]
    public void A_recording_includes_its_plan_and_replays()
    {
        using var folder = new TemporaryFolder();
        var scenario = new ClusterScenario();
        FailingCase recorded = Case();
        string path = (RunRecorder.Record(scenario, recorded, new ScenarioRequest { Seed = 0 }) with { Variant = "shrunk" })
            .Save(folder.Path);
        var artifact = RunArtifact.Load(path);
        Assert.Equal("cluster-swarm-77-shrunk.simgraph", Path.GetFileName(path));
        Assert.Equal(PlanText.Write(recorded.Plan), artifact.Plan);
        Assert.Equal(recorded.Fixed, artifact.Fixed);
        Assert.True(Replay.Run(scenario, artifact, new ScenarioRequest { Seed = 0 }).HashCameBack);
        Assert.Throws<ArtifactException>(() => Replay.Run(scenario, artifact with { Plan = "{" }, new ScenarioRequest { Seed = 0 }));
        Assert.Throws<ArtifactException>(() => Replay.Run(ExplorationScenario.Sound(), artifact, new ScenarioRequest { Seed = 0 }));
    }

    /// <summary>The expected file is itself compiled and run as a test, which proves that the generated C# works.</summary>
    private static void AssertIsWritten(IPlannedScenario scenario, FailingCase failing, string name)
    {
        var violation = new Violation(ViolationClass.Safety, "some.check", "1 < 2 & more\nand a second line", 1, TimeSpan.Zero);
        string source = RegressionTest.Write(scenario, failing, violation, name);
        string file = Path.Join(RepositoryFiles.Find("tests", "SimGraph.Tests", "Shrinking"), $"{name}.cs");
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
        {
            File.WriteAllText(file, source);
        }

        Assert.Equal(File.Exists(file) ? File.ReadAllText(file).ReplaceLineEndings("\n") : string.Empty, source);
    }

    private static FailingCase Case()
    {
        var plan = new ClusterPlan
        {
            Clients = new() { Count = 1, OperationsMax = 4, ThinkTimeMax = TimeSpan.Zero },
            SafetyTime = TimeSpan.FromMilliseconds(1500),
            ClockOffsetMax = new TimeSpan(12_345),
            ChancePoints = true,
            Disk = DiskFaultOptions.None with { StallPartsPerMillion = 1_000, PowerLoss = PowerLossPolicy.Chosen },
            Acknowledgements = new AcknowledgementPlan(
                SimGraph.Replication.WriteAcknowledgement.Quorum, TimeSpan.FromSeconds(1), 10, 0, 5),
            Faults =
            [
                new PlannedFault(
                    TimeSpan.FromMilliseconds(400), MachineFaultKind.Crash, FaultTarget.Leader, 0, TimeSpan.FromMilliseconds(300), -5),
                new PlannedFault(
                    TimeSpan.FromMilliseconds(900), MachineFaultKind.Pause, FaultTarget.Follower, 1, TimeSpan.FromMilliseconds(100), 0),
            ],
        };
        FailingCase made = FailingCase.Of(77, plan);
        return made with { Fixed = made.Fixed.Add("network.latency", FixedAnswer.Least).Add("random.workload", FixedAnswer.Largest) };
    }
}
