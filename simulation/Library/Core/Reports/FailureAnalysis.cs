// A report shows one run, and its command must repeat exactly that run. So a shrunk run is shown only after its recording has been saved.
// Otherwise the original run is shown, and if that does not fail again, only its violation.
//
// A run that `explore` has scheduled is not shrunk. For hosted programs, shrinking may take up to 30 seconds more than its time, to start
// a reusable process. Ctrl-C ends shrinking, and the smallest run so far is reported. The run is also repeated without its faults, except
// under a debugger; if it then fails differently, or the scenario injects faults with its own code, the report claims nothing about them.
// Stacks are slow to capture, so connects, sends, writes and flushes have them only in the last 20,000 steps.

using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Reports;

/// <summary>Shrinks a failure of any scenario, runs the result again for its events, and writes its recording and page.</summary>
/// <param name="scenario">The scenario that has failed.</param>
/// <param name="profile">The profile of the run.</param>
/// <param name="replay">Returns the commands that replay the recording with a given path.</param>
internal sealed class FailureAnalysis(IScenario scenario, string profile, Func<string, RunCommands> replay)
{
    public static readonly TimeSpan DefaultShrinkTime = TimeSpan.FromSeconds(5);

    private const long StepsWithStacks = 20_000;

    /// <summary>The time limit for shrinking; zero shows the original run.</summary>
    public TimeSpan ShrinkTime { get; init; }

    /// <summary>The number of candidates that run concurrently.</summary>
    public int Jobs { get; init; } = Environment.ProcessorCount;

    /// <summary>Like <see cref="Shrinker.Progress"/>.</summary>
    public Action<ScenarioOutcome, long, long>? Progress { get; init; }

    /// <summary>Ends shrinking early. The smallest run so far is still shown.</summary>
    public CancellationToken StopShrinking { get; init; }

    /// <summary>Ends the variants of the result, which <see cref="StopShrinking"/> also does.</summary>
    public CancellationToken StopVariants { get; init; }

    /// <summary>Aborts the run that collects the events.</summary>
    public CancellationToken Abort { get; init; }

    public FailureReport Show(ViolationGroup found) => ShowShrunk(found) ?? ShowOriginal(found);

    /// <summary>For a campaign that saves no recordings: saves that of a run that its seed alone does not repeat.</summary>
    public ViolationGroup Keep(ViolationGroup group, RunCommands ofSeed, string? path)
    {
        ViolationGroup found = group.ForReport(ofSeed, path);
        if (group.Case.IsPlain)
        {
            return found;
        }

        RunArtifact? artifact = path is null || !group.CanRunAgain ? null
            : Attempt(() => group.Case.Record(scenario, RequestOf(found.FirstSeed, found.First), out _));
        string? recording = artifact is null ? null : Attempt(() => artifact.SaveAs(path + RunArtifact.Extension));
        return found with
        {
            Commands = recording is null ? new RunCommands(string.Empty) : replay(recording),
            Schedule = group.Case.Choices is null ? null : artifact,
        };
    }

    public bool CanShrink(ViolationGroup found) => scenario is IPlannedScenario && ShrinkTime > TimeSpan.Zero
        && found is { IsRepeatable: true, ReportPath: not null, Schedule: null } && !StopShrinking.IsCancellationRequested;

    /// <summary>Returns null if no smaller run was found, or if its recording cannot be saved.</summary>
    public FailureReport? ShowShrunk(ViolationGroup found) => !CanShrink(found) ? null : Attempt(() =>
    {
        if (Shrink(CaseOf(found)) is not { Accepted: > 0 } report
            || DespiteInterrupt(() => Record(report.Smallest, $"{found.ReportPath}-shrunk", report.Last.Result.Violation)) is not { } shown
            || !IsSame(shown.Run.Violation, found.First))
        {
            return null;
        }

        return shown.With("original", found.Commands.Repeat).WithOrigin(report)
            .With("shrinking", report.IsFinished ? null : "has ended at its time limit, so a simpler run may exist");
    });

    public FailureReport ShowOriginal(ViolationGroup found)
    {
        if (!found.IsRepeatable)
        {
            return ShowViolation(found);
        }

        return DespiteInterrupt(() => ShowRepeated(found))
            ?? ShowViolation(found).With("story", Abort.IsCancellationRequested ? "none: interrupted" : "none: the run did not fail again");
    }

    /// <summary>Shows a failure without running it again.</summary>
    public FailureReport ShowViolation(ViolationGroup found) =>
        new(new RunCapture(scenario, RunCapture.TitleOf(scenario, profile, found.FirstSeed)).ToRun(found.First, found.Commands));

    /// <summary>Returns the failing case of a scenario with plans.</summary>
    public FailingCase CaseOf(ViolationGroup found) =>
        found.GivenCase ?? FailingCase.Of(found.FirstSeed, ((IPlannedScenario)scenario).Plan(RequestOf(found.FirstSeed)));

    /// <summary>Searches for a smaller case of a scenario with plans. Returns null if the case does not fail.</summary>
    /// <param name="failing">The case.</param>
    /// <param name="includesReport">Whether <see cref="ShrinkTime"/> also covers the later call of <see cref="Record"/>.</param>
    public ShrinkReport? Shrink(FailingCase failing, bool includesReport = false)
    {
        var options = new ShrinkOptions { Time = ShrinkTime, Jobs = Jobs, IncludesReport = includesReport };
        options = options with { FitsRuns = ShrinkTime == DefaultShrinkTime && !includesReport };
        return new Shrinker((IPlannedScenario)scenario, failing, options) { Progress = Progress }.Run(StopShrinking);
    }

    /// <summary>Runs a shrunk case, and writes its recording and its page. Returns null if it does not fail as expected.</summary>
    /// <param name="smallest">The case.</param>
    /// <param name="path">The path of both files, without an extension.</param>
    /// <param name="expected">The violation of the case, if it is known.</param>
    /// <exception cref="ArtifactException">The recording cannot be written.</exception>
    public FailureReport? Record(FailingCase smallest, string path, Violation? expected = null)
    {
        var capture = new RunCapture(scenario, $"{RunCapture.TitleOf(scenario, profile, smallest.Seed)}, shrunk");
        RunArtifact artifact = RunRecorder.Record(
            (IPlannedScenario)scenario, smallest, capture.Attach(RequestOf(smallest.Seed, expected)), out ScenarioOutcome outcome);
        if (artifact.Violation is null || (expected is not null && !IsSame(artifact.Violation, expected)))
        {
            return null;
        }

        string recording = artifact.SaveAs(path + RunArtifact.Extension);
        ViolationGroup found =
            ViolationGroup.OfRun(artifact.Violation, smallest.Seed, replay(recording)) with { GivenCase = smallest, ReportPath = path };
        return WithPage(Present(capture, outcome, found.Commands, path: null), found) with { Smallest = smallest, Recording = recording };
    }

    /// <summary>Writes the page of a failure. If failures are shrunk, it also shows the most similar passing run.</summary>
    public FailureReport WithPage(FailureReport shown, ViolationGroup found)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(StopShrinking, StopVariants);
        bool findsSimilar = found.ReportPath is not null && ShrinkTime > TimeSpan.Zero;
        return shown.WithVariants(request => Repeat(found, request), findsSimilar, stop.Token).WithPage(found.ReportPath);
    }

    /// <summary>Shows a failed run whose events have been collected.</summary>
    /// <param name="capture">Its events.</param>
    /// <param name="outcome">Its outcome, with a violation.</param>
    /// <param name="commands">The commands that repeat it.</param>
    /// <param name="path">The path of its page, without an extension; null to write none.</param>
    public static FailureReport Present(RunCapture capture, ScenarioOutcome outcome, RunCommands commands, string? path)
    {
        var shown = new FailureReport(capture.ToRun(outcome.Result.Violation, commands, outcome.Result)) { Outcome = outcome };
        shown = RacesOf(outcome.Result, shown.Run.Events)
            .Aggregate(shown, static (report, race) => report.With("data race", race.Describe()));
        return capture.IsTooLong ? shown.With("story", "none: the run has too many events") : shown.WithPage(path);
    }

    // A race that has no preemption at one of its lines has not caused the failure.
    private static IEnumerable<RaceWarning> RacesOf(RunResult result, IReadOnlyList<Trace.TraceRecord> events)
    {
        string[] places = [.. Stories.PreemptionItems.PlacesIn(events)];
        bool IsPreempted(RaceSide side) => side.Place.Split(" at ")[^1] is var line
            && Array.Exists(places, place => place.Contains($"{line})", StringComparison.Ordinal)
                || place.Contains($" {line},", StringComparison.Ordinal));
        return result.Races.Where(race => IsPreempted(race.First) || IsPreempted(race.Second))
            .DistinctBy(static race => race.Subject).Take(3);
    }

    // A soak session stores the signature in place of the name.
    private static bool IsSame(Violation? again, Violation found) =>
        again?.Class == found.Class && ViolationSignature.IsOfCheck(found.Name, again.Name);

    private static T? Attempt<T>(Func<T?> work)
        where T : class
    {
        try
        {
            return work();
        }
#pragma warning disable CA1031 // A scenario can throw anything, and the failure that was found must still be reported.
        catch (Exception)
#pragma warning restore CA1031
        {
            return null;
        }
    }

    // Ctrl-C in a terminal also ends the child process of a hosted run. A run that starts after it is not affected.
    private FailureReport? DespiteInterrupt(Func<FailureReport?> show) =>
        show() ?? (StopShrinking.IsCancellationRequested && !Abort.IsCancellationRequested ? show() : null);

    private FailureReport? ShowRepeated(ViolationGroup found)
    {
        var capture = new RunCapture(scenario, RunCapture.TitleOf(scenario, profile, found.FirstSeed));
        ScenarioRequest request = capture.Attach(RequestOf(found.FirstSeed, found.First));
        ScenarioOutcome? outcome = Attempt(() => Repeat(found, request));
        return IsSame(outcome?.Result.Violation, found.First) ? WithPage(Present(capture, outcome!, found.Commands, path: null), found)
            : null;
    }

    private ScenarioOutcome Repeat(ViolationGroup found, ScenarioRequest view)
    {
        ScenarioRequest request = view with { Seed = found.FirstSeed, Profile = profile };
        return found switch
        {
            { Schedule: { } schedule } => Replay.Run(scenario, schedule, request).Outcome,
            { GivenCase: { } given } => ((IPlannedScenario)scenario).Run(request with { Choices = given.CreateChoices() }, given.Plan),
            _ => scenario.Run(request),
        };
    }

    // Stacks make a run many times slower, so only its end has them. A leaked resource may be from any step.
    private ScenarioRequest RequestOf(ulong seed, Violation? expected = null) => new()
    {
        Seed = seed,
        Profile = profile,
        CaptureStacks = true,
        StacksFromStep = expected is null or { Class: ViolationClass.Leak } ? 0 : expected.Step - StepsWithStacks,
        Abort = Abort,
    };
}
