using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;

namespace SimGraph.Hosting.Requests.Rules;

/// <summary>One claim about a request under a fault. A rule reads values, keys and the order of calls, but never a name.</summary>
internal abstract class RequestRule
{
    /// <summary>Findings show it and baselines use it, so it never changes.</summary>
    public abstract string Name { get; }

    public abstract string Claim { get; }

    /// <summary>Follows the route in the title of a finding.</summary>
    public abstract string Predicate { get; }

    public abstract string Repair { get; }

    /// <summary>Whether a finding says what a retry of the client has done.</summary>
    public virtual bool ShowsRetry => false;

    /// <summary>Whether a team may decide against the claim for its whole application.</summary>
    public virtual bool IsOfDesign => false;

    /// <summary>
    /// Returns the word that begins its signatures and ends its file names. One defect can break several rules of a family, so a route has
    /// one finding for each family. Baselines contain this word too.
    /// </summary>
    public virtual string FamilyOf(Evidence evidence) => Name;

    public abstract Judgement Check(Evidence evidence);
}
