using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports.Stories;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports;

/// <summary>Runs variants of a failing run, to establish what the failure depends on.</summary>
/// <param name="failing">The failing run, with its events.</param>
/// <param name="run">
/// Repeats the failing run. It supplies the seed, the profile, the plan and the choices, and keeps the other properties of the request.
/// </param>
internal sealed class VariantRuns(RecordedRun failing, Func<ScenarioRequest, ScenarioOutcome> run)
{
    public static readonly TimeSpan RunTimeMax = TimeSpan.FromSeconds(30);

    // A failure ends its run early, so a passing run can be much longer.
    private const long StepsMin = 1_000_000;
    private const int StepsFactor = 4;

    private static readonly RunVariation WithoutFaults = new(Step: 0) { OmitsLaterFaults = true };

    /// <summary>Whether a variant is abandoned after <see cref="RunTimeMax"/>.</summary>
    public bool IsLimited { get; init; } = true;

    /// <summary>Repeats the run without faults. A scenario that injects faults itself keeps them, and then nothing is known.</summary>
    public FaultNeed FindNeed(CancellationToken cancellation)
    {
        RunResult? result = Run(WithoutFaults, listener: null, cancellation);
        if (result is null || result.Stopped || InjectedFaults.AreCountedIn(result))
        {
            return FaultNeed.Unknown;
        }

        if (!FailsAlike(result))
        {
            return result.Violation is null ? FaultNeed.Needed : FaultNeed.Unknown;
        }

        // Only events reveal a fault that is not counted. They make a hosted run much slower, so the first run has none.
        List<TraceRecord> events = [];
        result = Run(WithoutFaults, happened => events.AddRange(InjectedFaults.Needs(happened) ? [happened] : []), cancellation);
        return FailsAlike(result) && InjectedFaults.In(events) is [] ? FaultNeed.NotNeeded : FaultNeed.Unknown;
    }

    /// <summary>Returns null if the variant throws or does not end.</summary>
    public RunResult? Run(RunVariation variation, Action<TraceRecord>? listener, CancellationToken cancellation)
    {
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        abort.CancelAfter(IsLimited ? RunTimeMax : Timeout.InfiniteTimeSpan);
        var request = new ScenarioRequest
        {
            Seed = 0,
            Variation = variation,
            TraceListener = listener,
            StopAtStep = Math.Max(StepsMin, failing.Events[^1].Step * StepsFactor),
            Abort = abort.Token,
        };

        // A variant can have a step that never ends, so it needs a thread that can be abandoned.
        return ParallelRunner.Run([() => Run(request)], jobs: 1, IsLimited ? RunTimeMax : TimeSpan.MaxValue, static (_, _) => null)[0];
    }

    // One check or exception type can have several causes, which usually differ in their messages.
    private static IEnumerable<string> WordingOf(Violation violation) => violation.Sections
        .Where(static section => section.Kind is SectionKind.Statement or SectionKind.Evidence)
        .Select(static section => StoryText.ShapeOf(StoryText.FirstLine(section.Text)));

    private bool FailsAlike(RunResult? result) => result?.Violation is { } again
        && ViolationSignature.AreSame(again, failing.Violation!) && WordingOf(again).SequenceEqual(WordingOf(failing.Violation!));

    private RunResult? Run(ScenarioRequest request)
    {
        try
        {
            return run(request).Result;
        }
#pragma warning disable CA1031 // A variant that throws must not hide the failure that is being reported.
        catch (Exception)
#pragma warning restore CA1031
        {
            return null;
        }
    }
}
