using System.Globalization;
using SimGraph.Properties;
using SimGraph.Properties.Interleavings;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class CommandLineTests
{
    private static readonly IScenario[] Scenarios = [ExplorationScenario.Sound(), ExplorationScenario.LostUpdate()];

    [Theory]
    [InlineData("")]
    [InlineData("walk")]
    [InlineData("run --scenario nothing")]
    [InlineData("run --profile mild")]
    [InlineData("run --time soon")]
    [InlineData("run --time -1s")]
    [InlineData("run --seeds 0")]
    [InlineData("run --seeds many")]
    [InlineData("run --jobs 0")]
    [InlineData("run --from -1")]
    [InlineData("run --from 18446744073709551615 --seeds 2 --scenario sound")]
    [InlineData("run --fast")]
    [InlineData("run 42")]
    [InlineData("repro")]
    [InlineData("repro 1 --scenario nothing")]
    [InlineData("repro missing.simgraph")]
    [InlineData("repro 99999999999999999999")]
    [InlineData("repro 1 --until 0")]
    [InlineData("repro 1 --until")]
    [InlineData("repro 1 --break --scenario sound")]
    [InlineData("repro 1 --events --no-events --scenario sound")]
    [InlineData("repro 1 --scenario sound --output /no/such/folder/log")]
    [InlineData("repro 1 --scenario sound --picture /no/such/folder/page.html")]
    [InlineData("run --scenario sound --summary /no/such/folder/summary.json")]
    public void A_usage_error_prints_one_line_and_exits_with_1(string line)
    {
        CommandRun run = CommandRun.Of(Scenarios, line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        Assert.Equal(1, run.ExitCode);
        Assert.StartsWith("simgraph: ", run.Error, StringComparison.Ordinal);
        Assert.Equal(1, run.Error.Count(character => character == '\n'));
        Assert.DoesNotContain("Exception", run.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("Usage", run.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(ViolationClass.Safety, 2)]
    [InlineData(ViolationClass.Liveness, 3)]
    [InlineData(ViolationClass.Leak, 4)]
    [InlineData(ViolationClass.Nondeterminism, 5)]
    [InlineData(ViolationClass.Unhandled, 6)]
    [InlineData(ViolationClass.Harness, 7)]
    public void The_exit_code_matches_the_violation_class(ViolationClass violationClass, int exitCode)
    {
        using var folder = new TemporaryFolder();
        IScenario[] scenarios = [ExplorationScenario.Failing(violationClass)];
        CommandRun run = CommandRun.Of(
            scenarios, "run", "--scenario", "failing", "--seeds", "3", "--from", "11", "--artifacts", folder.Path);
        Assert.Equal(exitCode, run.ExitCode);
        Assert.Contains("test.failing", run.Out, StringComparison.Ordinal);
        Assert.Contains("fails always", run.Out, StringComparison.Ordinal);
        Assert.Contains("repro 11 --scenario failing --profile swarm", run.Out, StringComparison.Ordinal);
        string recording = Assert.Single(Directory.GetFiles(folder.Path, "failing-test.failing-*-swarm-11.simgraph"));
        Assert.Contains(recording, run.Out, StringComparison.Ordinal);
        Assert.Equal(exitCode, CommandRun.Of(scenarios, "repro", "11", "--scenario", "failing").ExitCode);
        CommandRun replay = CommandRun.Of(scenarios, "repro", recording, "--twice", "--no-events");
        Assert.Equal(exitCode, replay.ExitCode);
        Assert.Contains("Came back: test.failing", replay.Out, StringComparison.Ordinal);
        Assert.Contains("the same hash both times", replay.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void A_verbose_campaign_prints_its_tables()
    {
        CommandRun run = CommandRun.Of(Scenarios, "run", "--scenario", "sound", "--seeds", "300", "--jobs", "2", "--verbose");
        Assert.Equal((0, string.Empty), (run.ExitCode, run.Error));
        foreach (string expected in (string[])["seeds from 1", "300", "run twice", "commits", "test.small", "test.impossible",
            "Violations: none"])
        {
            Assert.Contains(expected, run.Out, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_required_probe_that_is_never_hit_fails_the_campaign()
    {
        IScenario[] scenarios = [new ExplorationScenario("quiet", (_, _) => Task.CompletedTask, "test.never")];
        CommandRun run = CommandRun.Of(scenarios, "run", "--scenario", "quiet", "--seeds", "300");
        Assert.Equal(7, run.ExitCode);
        Assert.Contains("WARNING: required, and never hit: test.never", run.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void An_interrupted_campaign_prints_its_summary_and_ends_with_130()
    {
        CommandRun run = CommandRun.Of(Scenarios, new CancellationToken(canceled: true), "run", "--scenario", "sound");
        Assert.Equal(130, run.ExitCode);
        Assert.Contains("Interrupted", run.Out, StringComparison.Ordinal);
        Assert.Equal(
            130,
            CommandRun.Of(
                [ExplorationCampaignTests.Endless()], new CancellationToken(canceled: true), "repro", "1", "--scenario", "endless",
                "--no-events").ExitCode);
    }

    [Fact]
    public void A_scenario_that_throws_is_a_safety_violation()
    {
        IScenario[] scenarios = [new ExplorationScenario("lost", (_, _) => throw new InvalidOperationException("broken"))];
        Assert.Equal(2, CommandRun.Of(scenarios, "repro", "1", "--scenario", "lost").ExitCode);
    }

    [Fact]
    public void Repro_prints_one_line_per_event_in_fixed_columns_deterministically()
    {
        CommandRun run = CommandRun.Of(Scenarios, "repro", "1", "--scenario", "sound", "--twice");
        string[] lines = run.Out.Split('\n');
        int head = Array.IndexOf(lines, EventLine.Head);
        string[] events = [.. lines.Skip(head + 1).TakeWhile(line => line.Length > 0)];
        Assert.Equal(0, run.ExitCode);
        Assert.Contains(events, line => line.Contains(" boot ", StringComparison.Ordinal));
        Assert.Contains(events, line => line.Contains(" client ", StringComparison.Ordinal));
        Assert.All(events, line =>
        {
            Assert.True(double.TryParse(line[..13], NumberStyles.Float, CultureInfo.InvariantCulture, out _), line);
            Assert.Equal('#', line[EventLine.Head.IndexOf('#', StringComparison.Ordinal)]);
        });
        Assert.Contains("All held.", run.Out, StringComparison.Ordinal);
        Assert.Contains("the same hash both times", run.Out, StringComparison.Ordinal);
        Assert.Equal(run.Out, CommandRun.Of(Scenarios, "repro", "1", "--scenario", "sound", "--twice").Out);
    }

    [Fact]
    public void Repro_writes_the_page_of_a_run_instead_of_its_events()
    {
        using var folder = new TemporaryFolder();
        string page = Path.Combine(folder.Path, "run.html");
        CommandRun run = CommandRun.Of(
            InterleavingScenarios.Broken, "repro", "3", "--scenario", "interleavings-initialisation-order", "--picture", page);
        Assert.NotEqual(0, run.ExitCode);
        Assert.DoesNotContain(EventLine.Head, run.Out, StringComparison.Ordinal);
        string drawn = File.ReadAllText(page);
        Assert.Contains("interleavings-initialisation-order, profile swarm, seed 3", drawn, StringComparison.Ordinal);
        Assert.Contains("<canvas ", drawn, StringComparison.Ordinal);
        Assert.Contains("passes     in a rerun with other random values", run.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void Repro_exports_a_trace_or_says_why_it_cannot()
    {
        using var folder = new TemporaryFolder();
        string trace = Path.Combine(folder.Path, "run.json");
        Assert.Equal(0, CommandRun.Of(Scenarios, "repro", "1", "--scenario", "sound", "--trace", trace).ExitCode);
        Assert.Contains("\"process_name\"", File.ReadAllText(trace), StringComparison.Ordinal);

        CommandRun refused = CommandRun.Of(Scenarios, "repro", "1", "--scenario", "sound", "--trace", folder.Path);
        Assert.Equal(1, refused.ExitCode);
        Assert.Contains("--trace: ", refused.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Repro_stops_before_the_given_step()
    {
        CommandRun full = CommandRun.Of(Scenarios, "repro", "1", "--scenario", "sound", "--no-events");
        CommandRun part = CommandRun.Of(Scenarios, "repro", "1", "--scenario", "sound", "--until", "4", "--no-events");
        Assert.Equal(0, part.ExitCode);
        Assert.Contains("Stopped before step 4", part.Out, StringComparison.Ordinal);
        Assert.Contains("run        4 steps", part.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("run        4 steps", full.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void Repro_twice_of_a_nondeterministic_run_ends_with_5()
    {
        int runs = 0;
        IScenario[] scenarios =
        [
            new ExplorationScenario("shared", (world, _) =>
            {
                world.Trace.Emit(TraceKind.Client, null, ++runs);
                return Task.CompletedTask;
            }),
        ];
        CommandRun run = CommandRun.Of(scenarios, "repro", "1", "--scenario", "shared", "--twice", "--no-events");
        Assert.Equal(5, run.ExitCode);
        Assert.Contains("first different event", run.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void Repro_writes_the_events_to_a_file()
    {
        using var folder = new TemporaryFolder();
        string path = Path.Combine(folder.Path, "events.log");
        CommandRun run = CommandRun.Of(Scenarios, "repro", "1", "--scenario", "sound", "--output", path);
        Assert.Equal(0, run.ExitCode);
        Assert.DoesNotContain(" boot ", run.Out, StringComparison.Ordinal);
        Assert.Contains(" boot ", File.ReadAllText(path), StringComparison.Ordinal);
    }

    [Fact]
    public void A_damaged_artifact_prints_one_line_and_exits_with_1()
    {
        using var folder = new TemporaryFolder();
        string path = Path.Combine(folder.Path, "damaged.simgraph");
        File.WriteAllBytes(path, new byte[100]);
        CommandRun run = CommandRun.Of(Scenarios, "repro", path);
        Assert.Equal((1, $"simgraph: {path}: not an artifact of simgraph\n"), (run.ExitCode, run.Error));
    }

    [Theory]
    [InlineData("--help", "Exit codes")]
    [InlineData("run --help", "--keep-going")]
    [InlineData("repro --help", "docs/reference/reports.md")]
    [InlineData("scenarios", "lost-update  for tests: lost-update")]
    public void Help_contains_the_expected_text(string line, string expected)
    {
        CommandRun run = CommandRun.Of(Scenarios, line.Split(' '));
        Assert.Equal((0, string.Empty), (run.ExitCode, run.Error));
        Assert.Contains(expected, run.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void The_overview_fits_on_one_screen_and_names_every_command()
    {
        string help = CommandRun.Of(Scenarios, "--help").Out;
        string[] lines = help.Split('\n');

        Assert.InRange(lines.Length, 1, 24);
        Assert.All(lines, static line => Assert.InRange(line.Length, 0, 80));
        Assert.Equal(
            ["run", "StopTest", "CoyoteTest", "states", "test", "test", "host", "soak", "repro", "shrink", "cause"],
            lines.Where(static line => line.StartsWith(' ')).Select(static line => line.Split(' ')[2]));
        Assert.EndsWith(" simgraph demo", lines[1], StringComparison.Ordinal);
        Assert.Contains("Advanced: explore scenarios coyote check", lines);
    }

    [Fact]
    public void The_interleavings_are_one_entry_unless_all_are_requested()
    {
        static int Entries(params string[] arguments) => CommandRun.Of(ScenarioCatalog.All, arguments).Out.Split('\n')
            .Count(static line => line.StartsWith("interleavings-", StringComparison.Ordinal));

        Assert.Equal((1, 26), (Entries("scenarios"), Entries("scenarios", "--all")));
    }

    [Fact]
    public void Every_kind_of_event_is_in_the_legend()
    {
        string legend = File.ReadAllText(RepositoryFiles.Find("docs", "reference", "reports.md"));
        foreach (TraceKind kind in Enum.GetValues<TraceKind>())
        {
            Assert.Contains($"| `{EventLine.NameOf(kind)}` | `{kind}` |", legend, StringComparison.Ordinal);
        }
    }
}
