namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>A fault that has occurred or an element of the plan, and whether the failure depends on it.</summary>
/// <param name="Without">The plan edit that removes the element, or the name of a random fault, such as <c>network.reset</c>.</param>
/// <param name="FailsAtOnce">Whether the same seed still fails in the same way without the element.</param>
/// <param name="Failing">The number of other seeds that still fail.</param>
/// <param name="Tried">The number of other seeds tried: none if the same seed fails, or if no other seed fails with the element.</param>
internal sealed record CauseNeed(string Without, bool FailsAtOnce, int Failing, int Tried)
{
    /// <summary>True if no tried run fails without the element.</summary>
    public bool IsNeeded => !FailsAtOnce && Failing == 0;

    /// <summary>The fault that the element stands for; null for an option or an operation.</summary>
    internal OccurredFault? Fault { get; init; }

    /// <summary>How the run ends without a needed fault, but with all that are not needed; null if there are none.</summary>
    internal Shrinking.VariantEnd? WithAllOthers { get; init; }

    internal bool HasSubstitute => WithAllOthers == Shrinking.VariantEnd.FailsAlike;

    /// <summary>An option with its value, or an item of a list, as a noun phrase.</summary>
    internal string Subject { get; init; } = Without;
}
