namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>One element of the plan, and whether the failure depends on it.</summary>
/// <param name="Without">The plan edit that removes the element.</param>
/// <param name="FailsAtOnce">Whether the same seed still fails in the same way without the element.</param>
/// <param name="Failing">The number of other seeds that still fail. None are tried if the same seed fails.</param>
/// <param name="Tried">The number of other seeds tried.</param>
public sealed record CauseNeed(string Without, bool FailsAtOnce, int Failing, int Tried)
{
    /// <summary>True if no tried run fails without the element.</summary>
    public bool IsNeeded => !FailsAtOnce && Failing == 0;
}
