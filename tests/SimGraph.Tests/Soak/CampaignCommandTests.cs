using System.Xml.Linq;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Soak.Results;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>Every command that searches a scenario has the same exit codes and options.</summary>
public sealed class CampaignCommandTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public static TheoryData<string> Searches => ["run", "explore"];

    public static TheoryData<string, string, int> Outcomes =>
    [
        .. from command in (string[])["run", "explore"]
           from outcome in ((string Name, int Code)[])
           [
               ("sound", 0), ("safety", 2), ("liveness", 3), ("leak", 4), ("nondeterministic", 5), ("unhandled", 6), ("untested", 7),
               ("interrupted", 130),
           ]
           select (command, outcome.Name, outcome.Code),
    ];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Outcomes))]
    public void The_exit_code_depends_only_on_what_was_found(string command, string outcome, int code)
    {
        using var interrupt = new CancellationTokenSource();
        long runs = 0;
        Subject scenario = outcome switch
        {
            "sound" => new(static (_, _) => { }),
            "untested" => new(static (_, _) => { }, "test.never"),
            "nondeterministic" => new((world, _) => world.Trace.Emit(TraceKind.Client, null, Interlocked.Increment(ref runs))),
            "interrupted" => new((_, _) => interrupt.Cancel()),
            _ => new((world, _) => world.Fail(Enum.Parse<ViolationClass>(outcome, ignoreCase: true), "test.fails", "always")),
        };
        string[] limits = ["--seeds", "100", "--shrink-time", "0"];
        var run = CommandRun.Of([scenario], interrupt.Token, [command, "--scenario", "subject", "--artifacts", _folder.Path, .. limits]);
        Assert.Equal((code, string.Empty), (run.ExitCode, run.Error));
    }

    [Theory]
    [MemberData(nameof(Searches))]
    public void A_baseline_accepts_known_failures_and_the_result_files_have_new_ones(string command)
    {
        string[] options = ["--seeds", "100", "--baseline", PathOf("known"), "--junit", PathOf("junit"), "--trx", PathOf("trx")];
        Assert.Equal(0, Run(command, Failing("old"), [.. options, "--update-baseline"]).ExitCode);
        Assert.Equal("# SimGraph baseline 1\nsimulation\tsubject\terror\tSafety test.old\n", File.ReadAllText(PathOf("known")));
        Assert.Equal(0, Run(command, Failing("old"), options).ExitCode);
        Assert.Equal(100, Summary().Runs);
        Assert.Empty(XElement.Load(PathOf("junit")).Descendants("failure"));

        Assert.Equal(2, Run(command, Failing("old", "old", "new"), options).ExitCode);
        XElement failure = XElement.Load(PathOf("junit")).Descendants("failure").Single();
        Assert.Equal("test.new", failure.Attribute("type")!.Value);
        Assert.Contains(" repro ", failure.Value, StringComparison.Ordinal);
        Assert.Contains("failed=\"1\"", File.ReadAllText(PathOf("trx")), StringComparison.Ordinal);

        Assert.Equal(7, Run(command, Failing("old", "old", "old", "old"), options).ExitCode);
        Assert.Single(XElement.Load(PathOf("junit")).Descendants("failure"));
    }

    [Theory]
    [MemberData(nameof(Searches))]
    public void Shards_run_different_seeds_and_threads_change_nothing(string command)
    {
        string? HashOf(string shard, string jobs)
        {
            Assert.Equal(0, Run(command, Failing(), ["--seeds", "100", "--shard", shard, "--jobs", jobs]).ExitCode);
            return Summary().Hash;
        }

        Assert.Equal(HashOf("2/2", "1"), HashOf("2/2", "4"));
        Assert.NotEqual(HashOf("1/2", "1"), HashOf("2/2", "1"));
    }

    [Theory]
    [MemberData(nameof(Searches))]
    public void Cpu_time_ends_a_search_without_other_limits(string command)
    {
        Run(command, Failing(), ["--cpu-time", "50ms"]);
        Assert.True(Summary().CpuSeconds >= 0.05);
    }

    [Theory]
    [InlineData("beyond the largest seed", "--from", "18446744073709551615", "--shard", "2/2")]
    [InlineData("not a sweep", "--variant", "sweep 1 2")]
    [InlineData("needs --baseline", "--update-baseline")]
    public void Bad_options_are_refused(string problem, params string[] options) =>
        Run("run", Failing(), options).AssertIsUsageError(problem);

    [Fact]
    public void No_output_has_a_secret_or_a_command_of_a_message()
    {
        Subject scenario = new(static (world, _) => world.Fail(ViolationClass.Safety, "test.fails", "Password=madeup1; \0\n::error::x"));
        CommandRun run = Run("run", scenario, ["--seeds", "1", "--verbose", "--junit", PathOf("junit"), "--trx", PathOf("trx")]);
        Assert.All(Directory.GetFiles(_folder.Path).Select(File.ReadAllText).Append(run.Out), static text =>
        {
            Assert.Contains("Password=***", text, StringComparison.Ordinal);
            Assert.DoesNotContain("madeup", text, StringComparison.Ordinal);
        });
        Assert.DoesNotMatch("\0|::error", run.Out + Summary().Violations[0].Message);
    }

    [Fact]
    public void A_failure_is_saved_before_the_next_run_and_an_interrupt_adds_none()
    {
        using var interrupt = new CancellationTokenSource();
        string[] saved = [];
        Subject scenario = new((world, _) =>
        {
            if (world.Options.Seed == 1)
            {
                world.Fail(ViolationClass.Safety, "test.fails", "first");
                return;
            }

            saved = Directory.GetFiles(_folder.Path);
            interrupt.Cancel();
            world.Fail(ViolationClass.Harness, "test.ended", "by the signal");
        });
        var options = new ExplorerOptions { Seeds = 2, Jobs = 1, KeepGoing = true, ArtifactFolder = _folder.Path };
        ViolationGroup found = Assert.Single(new Explorer(scenario, options).Run(interrupt.Token).Violations);
        Assert.Equal(Assert.Single(saved), found.ArtifactPath);
        ReplayReport replay = Replay.Run(scenario, RunArtifact.Load(saved[0]), new ScenarioRequest { Seed = 0 });
        Assert.True(replay is { HashCameBack: true, ViolationCameBack: true });
    }

    [Theory]
    [InlineData(3, 0)]
    [InlineData(4, 7)]
    public void Some_run_must_meet_each_premise(int kind, int code)
    {
        Subject scenario = new((world, plan) => world.Count(Premises.Prefix + "nothing arrived", plan.Kind == kind ? 1 : 0));
        Assert.Equal(code, Run("run", scenario, ["--seeds", "30"]).ExitCode);
        Assert.Equal(code == 0 ? null : "nothing arrived", Summary().Shortcoming);
    }

    /// <summary>A quarter of the plans fails each of the checks.</summary>
    private static Subject Failing(params string[] checks) => new((world, plan) =>
    {
        if (plan.Kind < checks.Length)
        {
            world.Fail(ViolationClass.Safety, $"test.{checks[plan.Kind]}", "fails");
        }
    });

    private CommandRun Run(string command, Subject scenario, string[] options) => CommandRun.Of(
        [scenario],
        [command, "--scenario", "subject", "--artifacts", _folder.Path, "--shrink-time", "0", "--summary", PathOf("summary"), .. options]);

    private RunSummary Summary() => RunSummary.TryRead(PathOf("summary"))!;

    private string PathOf(string name) => Path.Combine(Directory.CreateDirectory(_folder.Path).FullName, name);

    internal sealed record SubjectPlan(int Kind);

    private sealed class Subject(Action<World, SubjectPlan> body, params string[] probes) : PlannedScenario<SubjectPlan>
    {
        public override string Name => "subject";

        public override string Description => "for tests";

        public override IReadOnlyList<string> RequiredProbes => probes;

        public override long RunsForProbes => 100;

        public override ScenarioOutcome Run(ScenarioRequest request, SubjectPlan plan) => new(
            new World(request.ToWorldOptions()).Run(async (world, platform) =>
            {
                await ExplorationScenario.RaceAsync(world, platform);
                body(world, plan);
            }),
            []);

        protected override SubjectPlan Draw(PlanChoices choices, string profile) => new(choices.Draw("kind", 4));
    }
}
