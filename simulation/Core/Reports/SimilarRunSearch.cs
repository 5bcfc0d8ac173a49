// A variant repeats the failing run up to one step (see RunVariation), so the search needs no plan and serves every kind of run. A variant
// without one fault explains most, so it comes first. Otherwise, bisection finds a late step from which the failure is avoided without
// faults, or else by other choices.
//
// The search is skipped if the time for shrinking is zero, and for a single run of a HostedWorld.

using System.Diagnostics;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports.Stories;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports;

/// <summary>Searches for the passing run that is most similar to a failing one, with about 30 runs at most. It runs only once.</summary>
/// <param name="failing">The failing run.</param>
/// <param name="run">Repeats the failing run, as for <see cref="VariantRuns"/>.</param>
internal sealed class SimilarRunSearch(RecordedRun failing, Func<ScenarioRequest, ScenarioOutcome> run)
{
    private const int VariantsMin = 5;
    private const int SingleFaultsMax = 2;
    private const int LastFaultsRunsMax = 8;
    private const int ReseededRunsMax = 20;
    private const int SeedsPerStep = 2;

    private readonly Stopwatch _clock = new();
    private CancellationToken _cancellation;
    private int _variants;
    private int _reseededRuns;

    /// <summary>No variant begins after this time, except the first five.</summary>
    public TimeSpan Time { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>The last event that can have caused the failure.</summary>
    private TraceRecord Last => failing.Conflict is { Event: > 0 } conflict ? failing.Events[(int)conflict.Event - 1] : failing.Events[^1];

    private bool ShouldStop => (_variants >= VariantsMin && _clock.Elapsed > Time) || _cancellation.IsCancellationRequested;

    /// <summary>Returns null if the run has not failed, or if no variant passes within the limits.</summary>
    public SimilarRun? Find(CancellationToken cancellation)
    {
        if (failing is not { Violation.Class: not ViolationClass.Nondeterminism, Events.Count: > 0 })
        {
            return null;
        }

        _cancellation = cancellation;
        _clock.Start();
        TraceRecord[] faults = failing.Need == FaultNeed.NotNeeded ? [] : Faults();
        return WithoutOne(faults) ?? WithoutLast(faults) ?? (LatestReseeded() is { } reseeded ? Record(reseeded, DescribeReseeded) : null);
    }

    private static string DescribeReseeded(TraceRecord first) => "in a rerun with other random values, delays and order of tasks"
        + (TimeOf(first) == StoryText.Seconds(TimeSpan.Zero) ? string.Empty : $" after {TimeOf(first)}");

    private static string TimeOf(TraceRecord happened) => StoryText.Seconds(happened.At);

    private static string NameOf(TraceRecord fault) => fault.Kind != TraceKind.Fault
        ? $"the {FaultNouns.Of(fault.Kind.ToString())} of {fault.Machine}"
        : $"the {FaultNouns.Of(fault.Text?.Split(' ').FirstOrDefault(IsName) ?? "fault")}";

    // The description of a planned fault may begin with its time.
    private static bool IsName(string word) => word is [var first, ..] && char.IsLetter(first);

    private static bool IsMinor(TraceRecord fault) => fault.Text is "network.partial-read" or "network.segmentation";

    /// <summary>Returns one event for each step with a fault: its effect, if it has one, and not its announcement.</summary>
    private TraceRecord[] Faults() =>
    [
        .. InjectedFaults.In(failing.Events).Where(fault => fault.Number <= Last.Number).GroupBy(static fault => fault.Step)
            .Select(static step => step.FirstOrDefault(static fault => fault.Kind != TraceKind.Fault)
                ?? step.FirstOrDefault(NetworkFaultItems.Includes) ?? step.First()),
    ];

    /// <summary>Tries the deciding fault, and then the latest ones. Split reads and sends are frequent, and come last.</summary>
    private SimilarRun? WithoutOne(TraceRecord[] faults)
    {
        long deciding = failing.Story.DecidingEvent is > 0 and var number ? failing.Events[(int)number - 1].Step : -1;
        TraceRecord? omitted = faults
            .OrderBy(fault => fault.Step == deciding ? 0 : IsMinor(fault) ? 2 : 1)
            .ThenByDescending(static fault => fault.Number).Take(SingleFaultsMax)
            .FirstOrDefault(fault => Passes(new RunVariation(fault.Step)));
        return omitted is null ? null
            : Record(new RunVariation(omitted.Step), _ => $"without {NameOf(omitted)} at {TimeOf(omitted)}", omitted.Number);
    }

    /// <summary>Keeps as many of the first faults as possible. Several faults can each cause the failure.</summary>
    private SimilarRun? WithoutLast(TraceRecord[] faults)
    {
        // The last fault alone has been tried, or is unimportant.
        int passing = -1;
        int failed = faults.Length - 1;
        for (int runs = 0; runs < LastFaultsRunsMax && failed - passing > 1; runs++)
        {
            int middle = passing + ((failed - passing) / 2);
            (passing, failed) = Passes(From(faults[middle])) ? (middle, failed) : (passing, middle);
        }

        if (passing < 0)
        {
            return null;
        }

        // A minor fault only marks the time, and its name would suggest that it matters.
        TraceRecord first = faults[passing];
        return IsMinor(first) ? Record(From(first), _ => $"without any faults from {TimeOf(first)} on")
            : Record(From(first), _ => $"without {NameOf(first)} at {TimeOf(first)} and all later faults", first.Number);

        static RunVariation From(TraceRecord fault) => new(fault.Step) { OmitsLaterFaults = true };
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
        if (ShouldStop)
        {
            return false;
        }

        _variants++;
        return Passes(variation, listener: null);
    }

    private bool Passes(RunVariation variation, Action<TraceRecord>? listener) =>
        new VariantRuns(failing, run) { IsLimited = Time <= VariantRuns.RunTimeMax }.Run(variation, listener, _cancellation)
            is { Violation: null, Stopped: false };

    private SimilarRun? Record(RunVariation variation, Func<TraceRecord, string> describe, long omittedFault = 0)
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
        return new SimilarRun(passing, difference, inFailing, inPassing) { OmittedFault = omittedFault };
    }
}
