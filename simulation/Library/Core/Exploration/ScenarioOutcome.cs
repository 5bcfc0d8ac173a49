using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Exploration;

/// <summary>The outcome of one run of a scenario.</summary>
/// <param name="Result">Verdict, hash and counts.</param>
/// <param name="Options">The options drawn for this run (machines, clients, fault kinds, limits), in a fixed order, for printing.</param>
public sealed record ScenarioOutcome(RunResult Result, IReadOnlyList<KeyValuePair<string, string>> Options)
{
    /// <summary>The options drawn for this run, with <c>***</c> in place of secrets.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Options
    {
        get => field.Count == 0 || LocalSecrets.OfProcess is not { } secrets ? field
            : [.. field.Select(option => KeyValuePair.Create(option.Key, secrets.HideIn(option.Key, $"{option.Value}")))];
        init;
    } = Options;

    /// <summary>Further results, for a source of cases or a planner of sweeps that knows the scenario.</summary>
    internal object? Details { get; init; }
}
