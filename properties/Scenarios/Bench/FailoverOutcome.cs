using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Bench;

/// <summary>The measurements of a failover run.</summary>
/// <param name="Result">The result of the run.</param>
/// <param name="ElectionTimeout">The members' configured election timeout.</param>
/// <param name="Elections">For each crash, the time until the cluster had a leader again.</param>
/// <param name="Unavailability">
/// For each crash and client, the time between the last write acknowledged before the crash and the first one after it.
/// </param>
public sealed record FailoverOutcome(
    RunResult Result, TimeSpan ElectionTimeout, IReadOnlyList<TimeSpan> Elections, IReadOnlyList<TimeSpan> Unavailability);
