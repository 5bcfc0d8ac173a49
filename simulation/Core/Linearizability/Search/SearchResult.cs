namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>How a search ended, or how far it is.</summary>
/// <param name="Verdict">What is known.</param>
/// <param name="Order">If linearizable: numbers of the operations in an order that explains every answer; those of unknown outcome that
/// are missing never took effect.</param>
/// <param name="States">Configurations that were visited.</param>
/// <param name="Blocked">The last answer that the search came to and did not get past; negative if it got past all. What was answered
/// before it can be explained.</param>
internal sealed record SearchResult(Verdict Verdict, int[] Order, long States, int Blocked);
