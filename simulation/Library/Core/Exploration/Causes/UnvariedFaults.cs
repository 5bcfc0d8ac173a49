using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>
/// The kinds of faults that have occurred in a run and in each of its variants, such as those that a scenario injects without listing them
/// in its plan. The variants say nothing about them. Observe one variant at a time.
/// </summary>
internal sealed class UnvariedFaults
{
    private string[] _counted;
    private TraceKind[] _uncounted;

    public UnvariedFaults(RunResult result, IEnumerable<TraceRecord> events)
    {
        _counted = [.. result.Faults.Keys.Order(StringComparer.Ordinal)];

        // A scenario that crashes a machine itself need not count that.
        IEnumerable<TraceKind> kinds = events.Select(static one => one.Kind).TakeWhile(static kind => kind != TraceKind.Violation);
        _uncounted = [.. kinds.Intersect([TraceKind.Crash, TraceKind.PowerLoss, TraceKind.Pause, TraceKind.Wipe])];
    }

    public IReadOnlyList<string> Kinds =>
        _counted.Length > 0 ? _counted : [.. _uncounted.Select(static kind => FaultNouns.Of(kind.ToString()))];

    public bool HasUncounted => _uncounted.Length > 0;

    /// <summary>Runs a variant, and forgets the kinds that it lacks.</summary>
    public ScenarioOutcome? Observe(ScenarioRequest request, Func<ScenarioRequest, ScenarioOutcome?> run)
    {
        HashSet<TraceKind> seen = [];
        ScenarioOutcome? outcome = run(HasUncounted ? request with { TraceListener = happened => seen.Add(happened.Kind) } : request);
        if (outcome is { Result.Stopped: false })
        {
            _counted = Array.FindAll(_counted, outcome.Result.Faults.ContainsKey);
            _uncounted = Array.FindAll(_uncounted, seen.Contains);
        }

        return outcome;
    }
}
