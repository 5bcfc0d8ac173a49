using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;

namespace SimGraph.Rules.Requests;

// A rule is one claim that holds for every correct application, such as "a row that is meant once is inserted once". It checks the evidence
// of any trial, and says whether the claim is broken, and with what harm. It does not rank that: each breach is an error, unless one of the
// rule's doubts applies to that harm. So each reason for a warning has a name.
//
// A rule reads values, keys and the order of calls, but never the meaning of a name. RequestRules lists all rules.
/// <summary>One claim about a request under a fault.</summary>
internal abstract class RequestRule
{
    /// <summary>Findings show it and baselines use it, so it never changes.</summary>
    public abstract string Name { get; }

    /// <summary>What a correct application does, as one sentence.</summary>
    public abstract string Claim { get; }

    /// <summary>What an error takes for granted unless it is witnessed; null if that is no more than the <see cref="Claim"/>.</summary>
    public virtual string? Assumption => null;

    /// <summary>Follows the route in the title of a finding, such as "has a lost update".</summary>
    public abstract string Predicate { get; }

    public abstract string Repair { get; }

    /// <summary>
    /// The reasons that can lower its breaches to warnings, the most specific first. <see cref="SharedDoubts.OfAllRules"/> follow them.
    /// </summary>
    public virtual IReadOnlyList<Doubt> Doubts => [];

    /// <summary>Whether a finding says what a retry of the client has done.</summary>
    public virtual bool ShowsRetry => false;

    /// <summary>Whether a team may decide against the claim for its whole application.</summary>
    public virtual bool IsOfDesign => false;

    /// <summary>
    /// Returns the word that begins its signatures and ends its file names. One defect can break several rules of a family, so a route has
    /// one finding for each family. Baselines contain this word too.
    /// </summary>
    public virtual string FamilyOf(Evidence evidence) => Name;

    /// <summary>Returns the repair for a kind of trial, unless the breach or its columns show a more specific one.</summary>
    public virtual string RepairOf(Evidence evidence) => Repair;

    /// <summary>Returns null if the trial does not break the claim.</summary>
    public abstract Breach? Check(Evidence evidence);
}
