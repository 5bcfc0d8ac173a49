namespace SimGraph.Hosting.Suites.Model;

/// <summary>Interrupts a thread before one access of a data race, so that the other access can overtake it.</summary>
/// <param name="Place">The label of the access.</param>
/// <param name="Other">The label of the other access. Both record their stacks.</param>
/// <param name="Stalls">Whether the thread stalls, instead of being switched out.</param>
internal sealed record Steering(string Place, string Other, bool Stalls);
