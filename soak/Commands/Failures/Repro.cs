using System.Diagnostics;
using System.Globalization;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Simulation.Viewer;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.TestSuites.Pages;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Commands.Failures;

/// <summary>Replays one run, and prints its events and its outcome.</summary>
internal sealed class Repro(IScenario scenario, ReproOptions options, Terminal terminal)
{
    private static readonly TimeSpan DebuggerPoll = TimeSpan.FromMilliseconds(100);

    private RunCapture _capture = null!;
    private RunCommands _commands = null!;
    private FixQuestion? _question;
    private bool _isInconclusive;
    private bool _runsOnlyPlan;

    public int OfSeed(ulong seed, string profile)
    {
        Begin(RunCapture.TitleOf(scenario, profile, seed), ReproduceCommand.For(scenario, profile, seed));
        ScenarioRequest request = View() with { Seed = seed, Profile = profile };
        ScenarioOutcome outcome = Show(scenario.Run, request);
        if (WriteEnd(outcome, view => scenario.Run(view with { Seed = seed, Profile = profile })) is { } early)
        {
            return early;
        }

        if (options.Twice)
        {
            RunResult again = scenario.Run(request).Result;
            if (terminal.Interrupted.IsCancellationRequested)
            {
                return Interrupted();
            }

            if (!WriteComparison(outcome.Result, again, request))
            {
                return ExitCodes.Nondeterminism;
            }
        }

        return ExitCode(outcome);
    }

    public int OfArtifact(RunArtifact artifact, string path)
    {
        string title = RunCapture.TitleOf(scenario, artifact.Profile, artifact.Seed);
        string heading = scenario is HostedScenario { Plans: [TestPlan { Test: { } run }, ..] }
            ? TestText.Line($"A recorded run of {FindingText.List([.. run.Tests.Select(static test => test.Name)])}")
            : FormattableString.Invariant($"{title}, recorded: {artifact.Choices.Count} choices");
        Begin(heading, ReproduceCommand.For(path, scenario));
        if (string.Join(", ", (scenario as HostedScenario)?.BuildsIn(artifact) ?? artifact.Build.Started) is [_, ..] builds)
        {
            terminal.Out.WriteLine($"Recorded builds: {builds}");
        }

        _question = options.StopsEarly || options.Break ? null : FixQuestion.For(scenario, artifact, _commands.Repeat, terminal);
        _question?.WriteChanges();
        if (_question is { SkipsReplay: true } && !options.AsksForRun)
        {
            return _question.Answer(replay: null);
        }

        return ShowReplay(WithUsableChoices(RecordedPartners.Restore(artifact, scenario, terminal.Interrupted)));
    }

    /// <summary>Other code may ask for other choices than the recorded ones, but it can still run a recorded plan.</summary>
    private RunArtifact WithUsableChoices(RunArtifact artifact)
    {
        _runsOnlyPlan = scenario is not HostedScenario && artifact is { Plan: not null, Choices.Picks: false }
            && scenario.Build.DifferencesFrom(artifact.Build).Count > 0
            && Replay.Run(scenario, artifact, new ScenarioRequest { Seed = 0, Abort = terminal.Interrupted })
                is { Diverged: true, ChangedAssemblies.Count: > 0 };
        if (!_runsOnlyPlan)
        {
            return artifact;
        }

        terminal.Out.WriteLine("The recording is from another version of the code. Its choices do not fit, so only its plan is used.");
        return artifact with { Choices = new ChoiceRecording { Omitted = long.MaxValue } };
    }

    private int ShowReplay(RunArtifact artifact)
    {
        ReplayReport? report = null;
        ScenarioOutcome Replayed(ScenarioRequest view)
        {
            report = Replay.Run(scenario, artifact, view);
            return report.Outcome;
        }

        ScenarioRequest request = View();
        ScenarioOutcome outcome = Show(Replayed, request);
        ReplayReport first = report!;
        if (_question is not null && TestResults.Of(outcome.Result) is { Verdict: TestVerdict.NotSimulated } refused)
        {
            throw new UsageException($"the recording cannot run on this machine: {SafeText.Of(refused.Message)}");
        }

        if (_question is null && first.ChangedAssemblies.Count > 0)
        {
            terminal.Out.WriteLine($"The code is not the recorded run's; changed: {string.Join(", ", first.ChangedAssemblies)}.");
        }

        _isInconclusive = IsInconclusive(first);
        if (WriteEnd(outcome, view => Replay.Run(scenario, artifact, view).Outcome) is { } early)
        {
            return early;
        }

        if (_question is null && !options.StopsEarly)
        {
            WriteReplayVerdict(first);
        }

        // A hosted program also reads files that its build does not cover, so only a second replay can show nondeterminism.
        bool isUnexplained = first.ChangedAssemblies.Count == 0 && !options.StopsEarly && !(first.HashCameBack && first.ViolationCameBack);
        bool runsTwice = options.Twice || (isUnexplained && _question is not null);
        if (runsTwice && !WriteComparison(
            outcome.Result, Replayed(request).Result, request with { Seed = artifact.Seed, Profile = artifact.Profile }))
        {
            return ExitCodes.Nondeterminism;
        }

        return _question?.Answer(first) ?? (isUnexplained ? ExitCodes.Nondeterminism
            : _runsOnlyPlan && _isInconclusive && outcome.Result.Violation is null ? ExitCodes.Harness : ExitCode(outcome));
    }

    private void Begin(string heading, string command)
    {
        (_capture, _commands) = (new RunCapture(scenario, heading), RunCommands.OfTool(command));
        terminal.Out.WriteLine(heading);
    }

    private ScenarioRequest View() => new()
    {
        Seed = 0,
        CaptureStacks = options.Stacks || options.Picture is not null,
        StopAtStep = options.Break ? long.MaxValue : options.Until,
        BreakAtStep = options.Break ? options.Until : long.MaxValue,
        Abort = terminal.Interrupted,
    };

    private ScenarioOutcome Show(Func<ScenarioRequest, ScenarioOutcome> run, ScenarioRequest request)
    {
        var lines = new List<string>();
        ScenarioRequest listening =
            _capture.Attach(request with { HistoryListener = options.History is null ? request.HistoryListener : lines.Add });
        ScenarioOutcome outcome = ShowEvents(run, listening);
        if (options.History is { } history)
        {
            if (lines.Count == 0)
            {
                throw new UsageException($"--history: scenario {scenario.Name} has no clients whose history could be written");
            }

            OutputFile.Write("--history", history, string.Concat(lines.Select(static line => line + Environment.NewLine)));
        }

        return outcome;
    }

    private ScenarioOutcome ShowEvents(Func<ScenarioRequest, ScenarioOutcome> run, ScenarioRequest request)
    {
        // Hosted programs run in another process, which waits for the debugger itself.
        if (options.Break && scenario is not HostedScenario)
        {
            WaitForDebugger();
        }

        if (!options.Events)
        {
            return run(request);
        }

        ScenarioOutcome outcome;
        string? problem;
        using (var log = EventLog.Open(options.Output, terminal))
        {
            outcome = run(request with { TraceListener = request.TraceListener + log.Add });
            log.AddMessages(IProtocolSource.Of(scenario));
            problem = log.Problem;
        }

        return problem is null ? outcome
            : throw new UsageException($"--output: {options.Output ?? "standard output"} could not be written to its end: {problem}");
    }

    private void WaitForDebugger()
    {
        if (!Debugger.IsAttached)
        {
            terminal.Out.WriteLine($"Attach a debugger to process {Environment.ProcessId}; waiting for it.");
            terminal.Out.Flush();
        }

        while (!Debugger.IsAttached)
        {
            terminal.Interrupted.ThrowIfCancellationRequested();
            Thread.Sleep(DebuggerPoll);
        }
    }

    /// <summary>Prints how the run ended. Returns an exit code if the run was interrupted, otherwise null.</summary>
    private int? WriteEnd(ScenarioOutcome outcome, Func<ScenarioRequest, ScenarioOutcome> repeat)
    {
        RunResult result = outcome.Result;
        FailureReport? failure = result.Violation is null ? null : FailureAnalysis.Present(_capture, outcome, _commands, path: null);
        TestFinding? ofTests = TestRecording.FindingOf(failure, (scenario as HostedScenario)?.Plans[0] as TestPlan);
        failure = ofTests is null ? failure : failure! with { Run = TestRecording.Of(ofTests, failure.Run.Break) };
        RecordedRun run = failure?.Run ?? _capture.ToRun(violation: null, _commands);
        if (options.Trace is not null && _capture.IsTooLong)
        {
            throw new UsageException($"{TraceFile.OptionName}: the run has too many events; export its beginning with --until STEP");
        }

        TraceFile.Write(options.Trace, run);

        // Variants need the events as the simulator has numbered them.
        if (!options.Break && TestResults.Of(result) is null)
        {
            failure = failure?.WithVariants(repeat, findsSimilar: options.Picture is not null, terminal.Interrupted);
        }

        if (options.Picture is { } picture)
        {
            string page = ofTests is null ? RunPage.Write(run, GapText.Lines(result.Counters)) : FindingPage.HtmlOf(ofTests, run);
            OutputFile.Write("--picture", picture, page);
        }

        terminal.Out.WriteLine();
        if (result.Stopped && terminal.Interrupted.IsCancellationRequested)
        {
            return Interrupted();
        }

        if (failure is not null)
        {
            SuiteView.WriteReplay(options.Picture is null ? failure : failure.With("page", options.Picture), ofTests, terminal);
        }
        else
        {
            string passed = _question is null && !_isInconclusive ? "All held." : "This one run passes.";
            if (HistoryCounters.CaveatOf(result.Counters) is { } caveat)
            {
                passed = $"No check has failed, but {caveat}.";
            }

            terminal.Out.WriteLine(
                result.Stopped ? $"Stopped before step {Quantity.Count(options.Until)}. No check has failed so far." : passed);
        }

        WriteFigures(outcome, failure);
        return null;
    }

    private void WriteFigures(ScenarioOutcome outcome, FailureReport? failure)
    {
        RunResult result = outcome.Result;
        if (options.IsVerbose && failure is not null)
        {
            ReportView.WriteDetails(failure, outcome.Options, terminal);
        }
        else if (options.IsVerbose)
        {
            ViolationView.WriteOptions(outcome.Options, terminal);
        }

        string work = $"{Quantity.Count(result.Steps, "step")}, {Quantity.Count(result.EventsFired, "timed event")}";
        string time = result.VirtualTime > TimeSpan.Zero ? $", {Quantity.Time(result.VirtualTime)} of virtual time" : string.Empty;
        ViolationView.Line(terminal, "run", work + time);
        ViolationView.Line(terminal, "hash", result.Hash.ToString("x16", CultureInfo.InvariantCulture));
        if (options.IsVerbose)
        {
            ToleratedView.Write(result.Counters, terminal);
        }

        GapText.Write(result.Counters, terminal);
        RaceView.Write(result, options.IsVerbose, terminal);
    }

    /// <summary>A changed scenario may turn the same choices into other steps, which miss a defect that is still there.</summary>
    private bool IsInconclusive(ReplayReport report) => scenario is not HostedScenario
        && report is { Artifact.Violation: not null, HashCameBack: false, ViolationCameBack: false }
        && (_runsOnlyPlan || report.ChangedAssemblies.Contains(TestScenario.AssemblyOf(scenario).GetName().Name));

    private void WriteReplayVerdict(ReplayReport report)
    {
        string seedCommand = ReproduceCommand.For(scenario, report.Artifact.Profile, report.Artifact.Seed);
        string verdict = report switch
        {
            { Diverged: true } => $"The run left its recording: the code asks for other choices now. Try the seed instead: {seedCommand}",
            { HashCameBack: true, ViolationCameBack: true } => report.Artifact.Violation is { } violation
                ? $"Came back: {violation.Name}, and every step is as recorded."
                : "Came back: every step is as recorded.",
            { ViolationCameBack: true } => "The verdict came back, but the steps are not those of the recording.",
            _ when _isInconclusive => $"Did not come back in this run: recorded was {report.Artifact.Violation!.Name}.",
            _ => $"Did not come back: recorded was {report.Artifact.Violation?.Name ?? "no violation"}. Try the seed: {seedCommand}",
        };
        terminal.Out.WriteLine(verdict);
        if (_isInconclusive)
        {
            string changed = _runsOnlyPlan ? "the choices have changed" : "the scenario's own assembly has changed";
            terminal.Out.WriteLine($"That does not show a repair: {changed}, and the replay is another run.");
            terminal.Out.WriteLine($"Search again: {ReproduceCommand.ForCampaign(scenario, report.Artifact.Profile)}");
        }
    }

    private bool WriteComparison(RunResult first, RunResult second, ScenarioRequest request)
    {
        if (first.Hash == second.Hash && first.Steps == second.Steps)
        {
            terminal.Out.WriteLine("Run twice: the same hash both times.");
            return true;
        }

        ViolationView.WriteHead(RunComparison.Explain(scenario, request, first, second), terminal);
        return false;
    }

    private static int ExitCode(ScenarioOutcome outcome) =>
        CommandExit.CodeOf(outcome.Result.Violation);

    private int Interrupted()
    {
        terminal.Out.WriteLine("Interrupted.");
        return ExitCodes.Interrupted;
    }
}
