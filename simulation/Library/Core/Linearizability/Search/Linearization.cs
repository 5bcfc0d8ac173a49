namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>The final or intermediate result of a search.</summary>
/// <param name="Verdict">The verdict so far.</param>
/// <param name="Order">
/// If linearizable, the operations' indexes in linearization order. Pending operations that are not listed never took effect.
/// </param>
/// <param name="States">The number of configurations visited.</param>
/// <param name="Blocked">
/// The furthest response at which the search got stuck; negative if there is none. All earlier responses can be linearized.
/// </param>
internal sealed record Linearization(Verdict Verdict, int[] Order, long States, int Blocked);
