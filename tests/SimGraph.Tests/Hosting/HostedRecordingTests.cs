using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Properties;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The paths and options of hosted plans in other clones, in commands and in written tests.</summary>
public sealed class HostedRecordingTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_plan_moves_to_a_complete_clone_and_otherwise_keeps_the_paths_that_exist()
    {
        HostedPlan recorded = PlanIn("ci") with { Folder = PathOf("ci") };
        HostedPlan clone = PlanIn("my clone") with { Folder = PathOf("my clone") };
        Assert.Equal(PlanText.Write(clone), PlanText.Write(PlanPaths.MoveTo(recorded, PathOf("my clone"))));

        File.Delete(PathOf("my clone/V2.cs"));
        Assert.Equal(PlanText.Write(recorded), PlanText.Write(PlanPaths.MoveTo(recorded, PathOf("my clone"))));
    }

    [Fact]
    public void The_command_names_the_files_and_only_the_options_that_they_lack()
    {
        var options = new HostedPlan { Unreliable = ["db"], IgnoredChecks = ["hosted.hang"] };
        Assert.Equal(
            $"\"{PathOf("a b/compose.yaml")}\" --unreliable db --ignore hosted.hang", PlanOptions.ToArguments(PlanIn("a b", options)));
    }

    [Fact]
    public void A_written_test_has_paths_from_the_root_of_the_repository()
    {
        Directory.CreateDirectory(PathOf(".git"));
        HostedPlan plan = PlanIn("shop", new HostedPlan { FindsRaces = true }) with
        {
            Faults = [new HostedFault(MachineFaultKind.Crash, "db", TimeSpan.FromSeconds(1)) { Event = "flush", Skip = 2 }],
        };
        string test = new HostedTest(FailingCase.Of(7, plan), PathOf("shop"))
            .Write(new Violation(ViolationClass.Safety, "a", "b < c", 0, TimeSpan.Zero), "Bug");
        Assert.DoesNotContain(_folder.Path, test, StringComparison.Ordinal);
        Assert.All(
            [
                "<summary>a: b &lt; c</summary>", """HostedSystem.Load(Path.Join(root, "shop/compose.yaml"));""",
                "new HostedWorld(system) { FindsRaces = true };", "Seed = 7UL,",
                """new HostedFault(MachineFaultKind.Crash, "db", TimeSpan.FromSeconds(1)) { Event = "flush", Skip = 2 },""",
            ],
            part => Assert.Contains(part, test, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("host FILE --unreliable dp", "--unreliable: there is no service 'dp'; there are: db, load")]
    [InlineData("host FILE --shipped", "cannot be combined with --machine or --shipped")]
    [InlineData("host FILE --sedes 3", "unrecognized command or argument '--sedes'")]
    [InlineData("soak --compose FILE --scenario cluster", "--compose cannot be combined with --assembly or --scenario")]
    [InlineData("soak --compose FILE --method explore", "--compose supports only --method run")]
    [InlineData("soak --compose FILE --compose missing.yaml", "missing.yaml")]
    public void Wrong_usage_is_one_line(string line, string message)
    {
        string file = PlanIn("shop").System!.Files[0];
        CommandRun run = CommandRun.Of(ScenarioCatalog.All, [.. line.Split(' ').Select(word => word == "FILE" ? file : word)]);
        Assert.Equal(1, run.ExitCode);
        Assert.Contains(message, Assert.Single(run.Error.TrimEnd().Split('\n')), StringComparison.Ordinal);
    }

    private string PathOf(string path) => Path.Join(_folder.Path, path);

    private HostedPlan PlanIn(string clone, HostedPlan? options = null)
    {
        string folder = Directory.CreateDirectory(PathOf(clone)).FullName;
        Array.ForEach(["V1.cs", "V2.cs"], program => File.WriteAllText(Path.Join(folder, program), string.Empty));
        File.WriteAllText(Path.Join(folder, "compose.yaml"), """
            services:
              db: { build: ./V1.cs, deploy: { replicas: 2 }, volumes: ["./V1.cs:/seed"] }
              load: { build: ./V1.cs }
            x-simgraph: { workload: load, upgrade: { db: ./V2.cs }, ignore: [hosted.leak], duration: 1h }
            """);
        return SystemPlan.Of(HostedSystem.Load(folder), options ?? new HostedPlan());
    }
}
