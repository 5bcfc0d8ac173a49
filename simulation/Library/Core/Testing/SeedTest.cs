using System.Diagnostics;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Testing;

/// <summary>Repeats one run on the thread of the test, for a debugger to step through, and writes its events to files.</summary>
internal sealed class SeedTest(IScenario scenario, SimulationTestOptions options, TestName test)
{
    private string? _caveat;

    /// <summary>The time limit for the cause search; null to skip the search.</summary>
    public TimeSpan? CauseTime { get; init; }

    public void Run(ulong seed, long? breakAtStep)
    {
        ScenarioRequest request = RequestOf(seed, breakAtStep);
        FailureReport shown = Observe(
            FormattableString.Invariant($"{test}, seed {seed}"), RepeatCommand.OfSeed(seed, test), request,
            view => scenario.Run(view with { Seed = seed, Profile = options.Profile }), () => Compare(request));
        Finish(shown, seed, planned => FailingCase.Of(seed, planned.Plan(request)));
    }

    /// <exception cref="ArtifactException">The file is not a recording of this scenario.</exception>
    public void RunRecording(string path, long? breakAtStep)
    {
        var artifact = RunArtifact.Load(path);
        (ScenarioIdentity own, ScenarioIdentity recorded) = (ScenarioIdentity.Of(scenario), ScenarioIdentity.Of(artifact));
        if (artifact.Scenario != scenario.Name && recorded.Code != own.Code)
        {
            throw new ArtifactException($"{path}: the recorded run is of scenario {artifact.Scenario}, not of {scenario.Name}");
        }

        // A filter selects all rows of a theory. The other rows ask for other choices, so they take only the seed and the plan.
        if (recorded.Values is not "" && recorded != own && !artifact.Choices.Picks)
        {
            artifact = artifact with { Choices = new ChoiceRecording { Omitted = long.MaxValue } };
        }

        ScenarioRequest request = RequestOf(artifact.Seed, breakAtStep) with { Profile = artifact.Profile };
        FailureReport shown = Observe(
            Path.GetFileNameWithoutExtension(path), RepeatCommand.OfRecording(path, test), request,
            view => Replay.Run(scenario, artifact, view).Outcome, static () => null);
        Finish(shown, artifact.Seed, planned => new FailingCase(
            artifact.Seed, artifact.Plan is null ? planned.Plan(request) : RecordedPlan.Read(planned, artifact), artifact.Fixed));
    }

    private ScenarioRequest RequestOf(ulong seed, long? breakAtStep) => breakAtStep is not null && !Debugger.IsAttached
        ? throw new InvalidOperationException(
            $"{TestVariables.BreakName} is set, but no debugger is attached: start the test in a debugger, with the same variables")
        : new ScenarioRequest { Seed = seed, Profile = options.Profile, CaptureStacks = true, BreakAtStep = breakAtStep ?? long.MaxValue };

    private FailureReport Observe(
        string title, RunCommands commands, ScenarioRequest request, Func<ScenarioRequest, ScenarioOutcome> run, Func<Violation?> check)
    {
        string path = TestFiles.PathOf(title);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        var capture = new RunCapture(scenario, title);
        using var log = new StreamWriter($"{path}.log");
        log.WriteLine(EventLine.Head);
        Violation? violation;
        RunResult? result = null;
        try
        {
            result = run(capture.Attach(request with { TraceListener = happened => log.WriteLine(EventLine.Format(happened)) })).Result;
            _caveat = HistoryCounters.CaveatOf(result.Counters);
            violation = result.Violation ?? check();
        }
#pragma warning disable CA1031 // An exception that the scenario throws outside its world is also a violation.
        catch (Exception exception) when (exception is not ArtifactException)
#pragma warning restore CA1031
        {
            violation = CaseRunner.Thrown(exception);
        }

        // Other runs would hit the user's breakpoints.
        var shown = new FailureReport(capture.ToRun(violation, commands, result));
        shown = Debugger.IsAttached ? shown : shown.WithVariants(run, options.ShrinkTime > TimeSpan.Zero, CancellationToken.None);
        return shown.WithPage(path).With("events", $"{path}.log");
    }

    private void Finish(FailureReport shown, ulong seed, Func<IPlannedScenario, FailingCase> caseOf)
    {
        if (shown.Run.Violation is { } violation)
        {
            string cause = CauseTime is { } time ? $"\n\n{string.Join('\n', Explain(caseOf, time))}\n" : string.Empty;
            throw new SimulationFailedException($"{shown}{cause}", violation, seed);
        }

        // A passing test has no other way to report the file paths. The user has asked for this run, so the console shows them too.
        string files = string.Concat(shown.Notes.Select(static note => $"\n  {note.Value}"));
        string caveat = _caveat is null ? string.Empty : $", but {_caveat}";
        TestOutput.WriteLine($"{shown.Run.Title}: no violation{caveat}.{files}", isRequested: true);
    }

    private IReadOnlyList<string> Explain(Func<IPlannedScenario, FailingCase> caseOf, TimeSpan time)
    {
        if (scenario is not IPlannedScenario planned)
        {
            return [$"{TestVariables.CauseName} needs a scenario with a plan, so that it can remove parts of the plan."];
        }

        FailingCase failing = caseOf(planned);
        var limits = new CauseOptions { Time = time, Jobs = options.Jobs };
        CauseReport? report = new CauseSearch(planned, failing, limits).Run(CancellationToken.None);
        return report is null ? ["The run does not fail every time, so its plan is not the cause."] : CauseText.Of(report);
    }

    /// <summary>Runs the seed twice without tracing, because a nondeterministic run may fail only then.</summary>
    private Violation? Compare(ScenarioRequest request)
    {
        var twice = new ExplorerOptions { Profile = options.Profile, RunTwicePercent = 100 };
        return new CaseRunner(scenario, twice).Run(new RunCase(request.Seed), request.Abort).Violation;
    }
}
