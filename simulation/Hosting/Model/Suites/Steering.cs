namespace SimGraph.Hosting.Model.Suites;

/// <summary>Interrupts a thread before one access of a data race, so that the other access can overtake it.</summary>
/// <param name="Place">The label of the access.</param>
/// <param name="Stalls">Whether the thread stalls, instead of being switched out.</param>
internal sealed record Steering(string Place, bool Stalls);
