// A variant repeats the failing run up to one step (see RunVariation), so this needs no plan and serves every kind of run. FaultSearch
// selects the faults to omit. If no such variant passes, bisection finds a late step from which other choices avoid the failure.
//
// The limits are mostly counts of steps and runs, so that a slow machine still makes the decisive trials.

using System.Diagnostics;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports.Stories;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports;

/// <summary>Runs variants of a failing run for its report: does it need its faults, and which similar run passes?</summary>
/// <param name="failing">The failing run, with its events.</param>
/// <param name="run">
/// Repeats the failing run. It supplies the seed, the profile, the plan and the choices, and keeps the other properties of the request.
/// </param>
/// <param name="cancellation">Ends the variants.</param>
internal sealed class SimilarRunSearch(RecordedRun failing, Func<ScenarioRequest, ScenarioOutcome> run, CancellationToken cancellation)
{
    private const int VariantsMin = 6;
    private const int VariantsWithFewerFaultsMin = 12;
    private const int StepsFactor = 3;
    private const long StepsMin = 100_000;
    private const long ExtraSteps = 1_000_000;
    private const int ReseededRunsMax = 20;
    private const int SeedsPerStep = 2;

    private static readonly TimeSpan RunTimeMax = TimeSpan.FromSeconds(30);
    private static readonly RunVariation WithoutFaults = new(Step: 0) { OmitsLaterFaults = true };

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Dictionary<RunVariation, RunResult?> _results = [];
    private int _reseededRuns;

    /// <summary>No variant begins after this time, except the first few.</summary>
    public TimeSpan Time { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>The last event that can have caused the failure.</summary>
    private TraceRecord Last => failing.Conflict is { Event: > 0 } conflict ? failing.Events[(int)conflict.Event - 1] : failing.Events[^1];

    /// <summary>All variants share the steps that one may take, and a few more.</summary>
    private long StepsLeft =>
        SameFailure.StepsOfVariant(failing.Events[^1].Step) + ExtraSteps - _results.Values.Sum(static one => one?.Steps ?? 0);

    /// <summary>Repeats the run without faults. A scenario that injects faults itself keeps them, and then nothing is known.</summary>
    public FaultNeed FindNeed()
    {
        VariantEnd trial = Try(WithoutFaults);
        if (trial is VariantEnd.Unknown or VariantEnd.FailsOtherwise || InjectedFaults.AreCountedIn(_results[WithoutFaults]!))
        {
            return FaultNeed.Unknown;
        }

        if (trial == VariantEnd.Passes)
        {
            return FaultNeed.Needed;
        }

        // Only events reveal a fault that is not counted. They make a hosted run much slower, so the first run has none.
        List<TraceRecord> events = [];
        trial = Judge(Run(WithoutFaults, happened => events.AddRange(InjectedFaults.Needs(happened) ? [happened] : [])));
        return trial == VariantEnd.FailsAlike && InjectedFaults.In(events) is [] ? FaultNeed.NotNeeded : FaultNeed.Unknown;
    }

    /// <summary>Returns null if no variant passes within the limits.</summary>
    public SimilarRun? Find() => WithFewerFaults(failing.Need == FaultNeed.NotNeeded ? [] : Faults())
        ?? (LatestReseeded() is { } reseeded ? Record(reseeded, DescribeReseeded(reseeded)) : null);

    private static string TimeOf(TraceRecord happened) => StoryText.Seconds(happened.At);

    private static string NameOf(TraceRecord fault) => fault.Kind != TraceKind.Fault
        ? $"the {FaultNouns.Of(fault.Kind.ToString())} of {fault.Machine}"
        : Starvation.Is(fault) ? $"the starved task on {fault.Machine}"
        : $"the {FaultNouns.Of(fault.Text?.Split(' ', '(').FirstOrDefault(IsName) ?? "fault")}";

    // The description of a planned fault may begin with its time.
    private static bool IsName(string word) => word is [var first, ..] && char.IsLetter(first);

    private static bool IsMinor(TraceRecord fault) => fault.Text is "network.partial-read" or "network.segmentation";

    // One check or exception type can have several causes, which usually differ in their messages.
    private static IEnumerable<string> WordingOf(Violation violation) => violation.Sections
        .Where(static section => section.Kind is SectionKind.Statement or SectionKind.Evidence)
        .Select(static section => StoryText.ShapeOf(StoryText.FirstLine(section.Text)));

    private string DescribeReseeded(RunVariation variation)
    {
        TimeSpan at = failing.Events.LastOrDefault(happened => happened.Step <= variation.Step)?.At ?? TimeSpan.Zero;
        return "in a rerun with other random values, delays and order of tasks"
            + (StoryText.Seconds(at) == StoryText.Seconds(TimeSpan.Zero) ? string.Empty : $" after {StoryText.Seconds(at)}");
    }

    /// <summary>Returns one event for each step with a fault: its effect, if it has one, and not its announcement.</summary>
    private TraceRecord[] Faults() =>
    [
        .. InjectedFaults.In(failing.Events).Where(fault => fault.Number <= Last.Number).GroupBy(static fault => fault.Step)
            .Select(static step => step.FirstOrDefault(static fault => fault.Kind != TraceKind.Fault)
                ?? step.FirstOrDefault(NetworkFaultItems.Includes) ?? step.FirstOrDefault(Starvation.Is) ?? step.First()),
    ];

    private SimilarRun? WithFewerFaults(TraceRecord[] faults)
    {
        RunVariation Omitting(int first, bool omitsLater) => new(faults[first].Step) { OmitsLaterFaults = omitsLater };
        RunVariation Keeping(IReadOnlyList<TraceRecord> kept) => kept is [] ? WithoutFaults
            : kept.Zip(faults).TakeWhile(static pair => ReferenceEquals(pair.First, pair.Second)).Count() is var same && same == kept.Count
                ? Omitting(same, omitsLater: kept.Count < faults.Length - 1) : Omitting(same, omitsLater: false);

        long told = failing.Story.StartEvent is > 0 and var number ? failing.Events[(int)number - 1].Step : -1;
        var search = new FaultSearch<TraceRecord>(faults, kept => Try(Keeping(kept)), () => CanContinue(VariantsWithFewerFaultsMin))
        {
            IsMinor = IsMinor,
        };
        search.FindDeciding(Enumerable.Range(0, faults.Length).Reverse()
            .OrderBy(index => faults[index].Step == told ? 0 : IsMinor(faults[index]) ? 2 : 1).FirstOrDefault());
        failing.NeedlessFaults = faults.Except(search.Kept is [] ? faults : search.Kept).Select(static fault => fault.Step).ToHashSet();

        // The trial without any fault also omits those that have no event, so the omission of a single one can still fail.
        if (search.Deciding is { } deciding
            && Record(Omitting(deciding, omitsLater: false), Without(faults[deciding]), faults[deciding].Number) is { } without)
        {
            return without with { IsDeciding = true };
        }

        if (search.PassingPrefix is not { } count)
        {
            return null;
        }

        // A minor fault only marks the time, and its name would suggest that it matters.
        TraceRecord first = faults[count];
        return count == 0 ? Record(WithoutFaults, "without faults")
            : IsMinor(first) ? Record(Omitting(count, omitsLater: true), $"without any faults from {TimeOf(first)} on")
            : Record(Omitting(count, omitsLater: true), $"{Without(first)} and all later faults", first.Number);

        static string Without(TraceRecord fault) => $"without {NameOf(fault)} at {TimeOf(fault)}";
    }

    private RunVariation? LatestReseeded()
    {
        RunVariation? latest = null;
        long open = 0;
        long closed = Last.Step + 1;

        // The last runs are kept for a failure that only a different beginning avoids.
        bool HasRuns() => _reseededRuns < ReseededRunsMax - ((latest is null ? 3 : 1) * SeedsPerStep) && CanContinue(VariantsMin);
        while (closed - open > 1 && HasRuns())
        {
            long middle = open + ((closed - open) / 2);
            RunVariation? passing = Reseeded(middle, SeedsPerStep);
            (open, closed, latest) = passing is null ? (open, middle, latest) : (middle, closed, passing);
        }

        return latest ?? Reseeded(0, ReseededRunsMax - _reseededRuns);
    }

    private RunVariation? Reseeded(long step, int seeds) => Enumerable.Range(0, seeds)
        .Select(_ => new RunVariation(step, Seeds.Derive((ulong)step, (ulong)++_reseededRuns)))
        .FirstOrDefault(variation => Try(variation) == VariantEnd.Passes);

    private bool CanContinue(int variantsMin) =>
        (_results.Count < variantsMin || _clock.Elapsed <= Time) && StepsLeft > 0 && !cancellation.IsCancellationRequested;

    private VariantEnd Try(RunVariation variation)
    {
        if (!_results.ContainsKey(variation) && CanContinue(variation.Seed is null ? VariantsWithFewerFaultsMin : VariantsMin))
        {
            // A hang takes far more steps than a passing run, and a variant only has to show whether it passes.
            long ofPassing = _results.GetValueOrDefault(WithoutFaults) is { Violation: null, Stopped: false } passed
                ? variation.Step + Math.Max(StepsMin, StepsFactor * passed.Steps) : long.MaxValue;
            _results[variation] = Run(variation, listener: null, Math.Min(StepsLeft, ofPassing));
        }

        return Judge(_results.GetValueOrDefault(variation));
    }

    private VariantEnd Judge(RunResult? result) => SameFailure.Judge(result, failing.Violation!) switch
    {
        VariantEnd.FailsAlike when !WordingOf(result!.Violation!).SequenceEqual(WordingOf(failing.Violation!)) =>
            VariantEnd.FailsOtherwise,
        var same => same,
    };

    /// <summary>Returns null if the variant throws or does not end.</summary>
    private RunResult? Run(RunVariation variation, Action<TraceRecord>? listener, long? stepsMax = null)
    {
        bool isLimited = Time <= RunTimeMax;
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        abort.CancelAfter(isLimited ? RunTimeMax : Timeout.InfiniteTimeSpan);
        var request = new ScenarioRequest
        {
            Seed = 0,
            Variation = variation,
            TraceListener = listener,
            StopAtStep = stepsMax ?? SameFailure.StepsOfVariant(failing.Events[^1].Step),
            Abort = abort.Token,
        };

        // A variant can have a step that never ends, so it needs a thread that can be abandoned.
        Func<RunResult?> variant = () => SameFailure.TryRun(() => run(request))?.Result;
        return ParallelRunner.Run([variant], jobs: 1, isLimited ? RunTimeMax : TimeSpan.MaxValue, static (_, _) => null)[0];
    }

    private SimilarRun? Record(RunVariation variation, string difference, long omittedFault = 0)
    {
        List<TraceRecord> events = [];
        if (Judge(Run(variation, events.Add)) != VariantEnd.Passes || events.Count == 0)
        {
            return null;
        }

        (long inFailing, long inPassing) = RunParting.Of(failing.Events, events);
        var passing = new RecordedRun($"{failing.Title}, {difference}", events, violation: null) { Protocols = failing.Protocols };
        return new SimilarRun(passing, difference, inFailing, inPassing) { OmittedFault = omittedFault };
    }
}
