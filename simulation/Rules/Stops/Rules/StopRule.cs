using SimGraph.Rules.Stops.Doubts;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Rules;

/// <summary>One claim that holds for the stop of every correct owner. <see cref="StopRules"/> lists all of them.</summary>
internal abstract class StopRule
{
    /// <summary>Findings show it, so it never changes.</summary>
    public abstract string Name { get; }

    /// <summary>What a correct owner does, as one sentence.</summary>
    public abstract string Claim { get; }

    /// <summary>What an error takes for granted unless it is witnessed; null if that is no more than the <see cref="Claim"/>.</summary>
    public virtual string? Assumption => null;

    /// <summary>The reasons that can lower its breaches to warnings, the most specific first.</summary>
    public abstract IReadOnlyList<StopDoubt> Doubts { get; }

    /// <summary>Returns null if the stop does not break the claim.</summary>
    public abstract StopBreach? Check(StopEvidence stop);
}
