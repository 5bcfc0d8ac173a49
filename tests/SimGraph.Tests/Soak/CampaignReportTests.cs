using System.Text.RegularExpressions;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Rendering;
using SimGraph.Tests.Shrinking;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>What <c>run</c> prints for a pass and for a failure.</summary>
public sealed class CampaignReportTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_pass_has_at_most_twenty_lines_however_much_it_counts_and_however_long_it_takes()
    {
        var scenario = new ExplorationScenario("busy", (world, platform) =>
        {
            for (int i = 0; i < 200; i++)
            {
                world.Count($"counter-{i}", 1);
                world.CountFault($"family-{i}.fault");
                platform.Probes.Sometimes(i % 2 == 0, $"probe-{i}");
            }

            return Task.CompletedTask;
        });
        CommandRun run = CommandRun.Of([scenario], "run", "--scenario", "busy", "--seeds", "2");
        var schedule = new ProgressSchedule(isVerbose: false);
        int progressLines = Enumerable.Range(0, 1_000_000).Count(second => schedule.TryTake(TimeSpan.FromSeconds(second)));
        string[] lines = [.. run.Out.TrimEnd().Split('\n').Where(static line => !Regex.IsMatch(line, "steps/s|has not ended yet"))];
        Assert.InRange(lines.Length + progressLines, 10, 20);
        Assert.Matches(@"(?s)untested +probe-1, .*, and \d+ more", run.Out);
        Assert.Equal((0, "Violations: none"), (run.ExitCode, lines[^1]));
    }

    [Fact]
    public void A_fault_that_has_a_step_and_an_effect_counts_once()
    {
        string[] kinds =
        [
            "script.Partition", "partition", "network.partition.two-way", "triggered", "crash", "suspend", "machine.suspension",
            "clock-jump", "clock.jump", "mine",
        ];
        Assert.Equal(
            ["machine 2", "clock 1", "mine 1", "network 1"],
            FaultFamilies.Sum(kinds.Select(static kind => KeyValuePair.Create(kind, 1L))).Select(static one => $"{one.Key} {one.Value}"));
    }

    [Fact]
    public void A_failure_is_shrunk_and_its_command_repeats_the_run_that_is_shown()
    {
        CommandRun run = RunErrands(_folder.Path, "--shrink-time", RealTime.NoLimitArgument);
        string shrunk = Path.ChangeExtension(Assert.Single(Directory.GetFiles(_folder.Path, "errands-*-shrunk.simgraph")), null);
        Assert.Equal(2, run.ExitCode);
        Assert.Contains($"{shrunk}.simgraph", Line(run, "reproduce"), StringComparison.Ordinal);
        Assert.Contains($"repro {ErrandScenario.FailingSeed} --scenario errands", Line(run, "original"), StringComparison.Ordinal);
        Assert.Equal($"{shrunk}.html", Line(run, "page"));
        Assert.True(File.Exists($"{shrunk}.html"));

        CommandRun again = CommandRun.Of([new ErrandScenario()], "repro", $"{shrunk}.simgraph", "--no-events");
        Assert.Equal(Report(run), Report(again));
        Assert.Contains("every step is as recorded", again.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void Without_shrinking_the_original_run_is_shown()
    {
        CommandRun run = RunErrands(_folder.Path, "--shrink-time", "0");
        Assert.Contains($"repro {ErrandScenario.FailingSeed} ", Line(run, "reproduce"), StringComparison.Ordinal);
        Assert.Equal([".html", ".simgraph"], Directory.GetFiles(_folder.Path).Select(Path.GetExtension).Order());
    }

    [Fact]
    public void A_folder_that_cannot_be_written_does_not_hide_the_failure()
    {
        string file = Path.Join(_folder.Path, "file");
        File.WriteAllText(file, string.Empty);
        CommandRun run = RunErrands(file);
        Assert.Equal((2, string.Empty), (run.ExitCode, run.Error));
        Assert.Contains($"repro {ErrandScenario.FailingSeed} ", Line(run, "reproduce"), StringComparison.Ordinal);
        Assert.StartsWith("none: ", Line(run, "recording"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_run_that_does_not_fail_again_is_reported_without_a_story()
    {
        int runs = 0;
        var scenario = new ExplorationScenario("once", (world, platform) =>
        {
            platform.Probes.Always(++runs > 1, "test.once");
            return Task.CompletedTask;
        });
        CommandRun run = CommandRun.Of([scenario], "run", "--scenario", "once", "--seeds", "1", "--artifacts", _folder.Path);
        Assert.Equal(((int)ViolationClass.Safety, "none: the run did not fail again"), (run.ExitCode, Line(run, "story")));
        Assert.Contains("NONDETERMINISM nondeterminism.re-run", run.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void An_interrupt_during_shrinking_shows_the_smallest_run_so_far()
    {
        using var interrupt = new CancellationTokenSource();
        CommandRun run = CommandRun.Of(
            [new InterruptedErrands(interrupt)], interrupt.Token, [.. Errands(_folder.Path), "--shrink-time", RealTime.NoLimitArgument]);
        Assert.True(interrupt.IsCancellationRequested);
        Assert.Equal(2, run.ExitCode);
        Assert.Contains("-shrunk.simgraph", Line(run, "reproduce"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_interrupt_that_ends_the_process_of_the_reported_run_does_not_lose_that_run(bool shrinks)
    {
        using var interrupt = new CancellationTokenSource();
        CommandRun run = CommandRun.Of(
            [new InterruptedErrands(interrupt, endsReportedRun: true)], interrupt.Token,
            [.. Errands(_folder.Path), "--shrink-time", shrinks ? RealTime.NoLimitArgument : "0"]);
        Assert.True(interrupt.IsCancellationRequested);
        Assert.Equal(shrinks, Line(run, "reproduce").Contains("-shrunk.simgraph", StringComparison.Ordinal));
        Assert.True(File.Exists(Line(run, "page")));
        Assert.All(
            Directory.GetFiles(_folder.Path, "*.simgraph"),
            static path => Assert.Equal(ErrandScenario.Broken, RunArtifact.Load(path).Violation?.Name));
    }

    private static string[] Errands(string artifacts) =>
    [
        "run", "--scenario", "errands", "--from", $"{ErrandScenario.FailingSeed}", "--seeds", "1", "--jobs", "1", "--artifacts", artifacts,
    ];

    private static CommandRun RunErrands(string artifacts, params string[] more) =>
        CommandRun.Of([new ErrandScenario()], [.. Errands(artifacts), .. more]);

    private static string Line(CommandRun run, string name) => Regex.Match(run.Out, $"\n  {name} +([^\r\n]+)").Groups[1].Value;

    private static string Report(CommandRun run) =>
        Assert.Single(Regex.Matches(run.Out, "(?s)SAFETY errand.broken.*?reproduce [^\n]*")).Value;

    /// <summary>Interrupts the command when the first candidate has failed, or during the run that collects the events.</summary>
    private sealed class InterruptedErrands(CancellationTokenSource interrupt, bool endsReportedRun = false) : PlannedScenario<ErrandPlan>
    {
        private readonly ErrandScenario _errands = new();

        public override string Name => _errands.Name;

        public override string Description => _errands.Description;

        public override IReadOnlyList<string> RequiredProbes => [];

        public override ScenarioOutcome Run(ScenarioRequest request, ErrandPlan plan)
        {
            ScenarioOutcome outcome = _errands.Run(request, plan);
            if (endsReportedRun && request.CaptureStacks && !interrupt.IsCancellationRequested)
            {
                interrupt.Cancel();
                var ended = new Violation(ViolationClass.Harness, "process-ended", "no result", 0, TimeSpan.Zero);
                return outcome with { Result = outcome.Result with { Violation = ended } };
            }

            if (!endsReportedRun && request.StopAtStep < long.MaxValue && outcome.Result.Violation?.Name == ErrandScenario.Broken)
            {
                interrupt.Cancel();
            }

            return outcome;
        }

        protected override ErrandPlan Draw(PlanChoices choices, string profile) =>
            (ErrandPlan)_errands.Plan(new ScenarioRequest { Seed = ErrandScenario.FailingSeed });
    }
}
