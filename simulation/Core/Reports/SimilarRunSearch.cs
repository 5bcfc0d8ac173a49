// A variant repeats the failing run up to one step (see RunVariation), so the search needs no plan and serves every kind of run. A variant
// without one fault explains most, so these come first. Otherwise, bisection finds a late step from which other choices avoid the failure.

using System.Diagnostics;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using static System.FormattableString;

namespace SimGraph.Simulation.Reports;

/// <summary>Searches for the passing run that is most similar to a failing one, with at most 27 runs. An instance runs only once.</summary>
/// <param name="failing">The failing run.</param>
/// <param name="run">
/// Repeats the failing run on the calling thread. It supplies the seed, the profile, the plan and the choices, and keeps the other
/// properties of the request.
/// </param>
internal sealed class SimilarRunSearch(RecordedRun failing, Func<ScenarioRequest, RunResult> run)
{
    private const int FaultsMax = 6;
    private const int ReseededRunsMax = 20;
    private const int SeedsPerStep = 2;
    private const int StepsFactor = 4;

    // A failure ends its run early, so the passing run can be much longer.
    private const long StepsMin = 1_000_000;

    private static readonly TimeSpan RunTimeMax = TimeSpan.FromSeconds(30);

    private readonly Stopwatch _clock = new();
    private CancellationToken _cancellation;
    private int _reseededRuns;

    /// <summary>No variant begins after this time, except the first.</summary>
    public TimeSpan Time { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>The last event that can have caused the failure.</summary>
    private TraceRecord Last => failing.Conflict is { Event: > 0 } conflict ? failing.Events[(int)conflict.Event - 1] : failing.Events[^1];

    private bool ShouldStop => _clock.Elapsed > Time || _cancellation.IsCancellationRequested;

    /// <summary>Returns null if the run has not failed, or if no variant passes within the limits.</summary>
    public SimilarRun? Find(CancellationToken cancellation)
    {
        if (failing is not { Violation: not null, Events.Count: > 0 })
        {
            return null;
        }

        _cancellation = cancellation;
        if (Faults().FirstOrDefault(fault => Passes(new RunVariation(fault.Step))) is { } omitted)
        {
            return Record(new RunVariation(omitted.Step), _ => $"without {NameOf(omitted)} at {TimeOf(omitted)}");
        }

        return LatestReseeded() is { } reseeded
            ? Record(reseeded, static first => $"with other random choices from {TimeOf(first)} on")
            : null;
    }

    private static string TimeOf(TraceRecord happened) => Invariant($"{happened.At.TotalSeconds:0.000} s");

    private static string NameOf(TraceRecord fault) => fault.Kind switch
    {
        TraceKind.Crash => $"the crash of {fault.Machine}",
        TraceKind.PowerLoss => $"the power loss of {fault.Machine}",
        TraceKind.Pause => $"the pause of {fault.Machine}",
        TraceKind.StopRequested => $"the restart of {fault.Machine}",
        TraceKind.ClockJump => $"the clock jump of {fault.Machine}",
        _ when fault.Text is "network.reset" or "network.lost-in-flight" => "the connection reset",
        _ when fault.Text is "network.connect-refused" => "the refused connection",
        _ => $"the fault \"{fault.Text}\" of {fault.Machine}",
    };

    /// <summary>One event for each step with a fault: the deciding one, and then the latest ones.</summary>
    private IEnumerable<TraceRecord> Faults()
    {
        long deciding = failing.Story.DecidingEvent;
        long decidingStep = deciding > 0 ? failing.Events[(int)deciding - 1].Step : -1;
        Dictionary<string, long> lastBoots = [];
        foreach (TraceRecord boot in failing.Events.Where(static happened => happened.Kind == TraceKind.Boot))
        {
            lastBoots[boot.Machine] = boot.Number;
        }

        // The stops at the end of a run are no faults. Split reads and writes are too frequent to displace the other faults.
        return failing.Events.Take((int)Last.Number)
            .Where(happened => happened.Kind is TraceKind.Fault or TraceKind.Crash or TraceKind.PowerLoss or TraceKind.Pause
                or TraceKind.ClockJump
                || (happened.Kind == TraceKind.StopRequested && happened.Number < lastBoots.GetValueOrDefault(happened.Machine)))
            .GroupBy(static fault => fault.Step)
            .Select(static step => step.FirstOrDefault(static fault => fault.Kind != TraceKind.Fault) ?? step.First())
            .OrderBy(fault => fault.Step == decidingStep ? 0 : fault.Text is "network.partial-read" or "network.segmentation" ? 2 : 1)
            .ThenByDescending(static fault => fault.Number)
            .Take(FaultsMax);
    }

    private RunVariation? LatestReseeded()
    {
        RunVariation? latest = null;
        long open = 0;
        long closed = Last.Step + 1;

        // The last runs are kept for a failure that only a different beginning avoids.
        while (closed - open > 1 && _reseededRuns < ReseededRunsMax - ((latest is null ? 3 : 1) * SeedsPerStep) && !ShouldStop)
        {
            long middle = open + ((closed - open) / 2);
            RunVariation? passing = Reseeded(middle, SeedsPerStep);
            (open, closed, latest) = passing is null ? (open, middle, latest) : (middle, closed, passing);
        }

        return latest ?? Reseeded(0, ReseededRunsMax - _reseededRuns);
    }

    private RunVariation? Reseeded(long step, int seeds) => Enumerable.Range(0, seeds)
        .Select(_ => new RunVariation(step, Seeds.Derive((ulong)step, (ulong)++_reseededRuns))).FirstOrDefault(Passes);

    private bool Passes(RunVariation variation)
    {
        bool mayBegin = !ShouldStop;
        _clock.Start();
        return mayBegin && Passes(variation, listener: null);
    }

    private bool Passes(RunVariation variation, Action<TraceRecord>? listener)
    {
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(_cancellation);
        abort.CancelAfter(Time > RunTimeMax ? Timeout.InfiniteTimeSpan : RunTimeMax);
        try
        {
            return run(new ScenarioRequest
            {
                Seed = 0,
                Variation = variation,
                TraceListener = listener,
                StopAtStep = Math.Max(StepsMin, failing.Events[^1].Step * StepsFactor),
                Abort = abort.Token,
            }) is { Violation: null, Stopped: false };
        }
#pragma warning disable CA1031 // A variant that throws does not pass, and must not hide the failure that is being reported.
        catch (Exception)
#pragma warning restore CA1031
        {
            return false;
        }
    }

    private SimilarRun? Record(RunVariation variation, Func<TraceRecord, string> describe)
    {
        List<TraceRecord> events = [];
        if (!Passes(variation, events.Add) || events.Count == 0)
        {
            return null;
        }

        (long inFailing, long inPassing) = RunParting.Of(failing.Events, events);
        TraceRecord[] first = [failing.Events[(int)inFailing - 1], events[(int)inPassing - 1]];
        string difference = describe(first.MinBy(static happened => happened.At)!);
        var passing = new RecordedRun($"{failing.Title}, {difference}", events, violation: null) { Protocols = failing.Protocols };
        return new SimilarRun(passing, difference, inFailing, inPassing);
    }
}
