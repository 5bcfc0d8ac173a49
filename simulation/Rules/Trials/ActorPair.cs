using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Trials;

// Screening finds out how a second request meets the first: in rows, in a key that one creates, or in a load that the first keeps. It
// only describes that here. UndisturbedTrial, OverlapTrial and CallFailureTrial then select the trials of each pair.
/// <summary>The request and a second request, as the two actors of trials.</summary>
/// <param name="Partner">See <see cref="RequestTrial.Partner"/>.</param>
internal sealed record ActorPair(int? Partner)
{
    /// <summary>The request that follows both, if only its answer can show that they have disturbed each other.</summary>
    public FurtherRequest FurtherRequest { get; init; }

    /// <summary>Whether their calls take turns. Otherwise they only run in sequence.</summary>
    public bool Overlaps { get; init; } = true;

    /// <summary>Whether the test sends the partner later, so that a sequence which begins with it is a trial.</summary>
    public bool IsSwapped { get; init; }

    /// <summary>An execution of each, from which the orders that begin with the partner are derived; null if those add nothing.</summary>
    public (RequestOutcome Partner, RequestOutcome Request)? PartnerFirst { get; init; }

    /// <summary>The query whose result the request keeps, and whose rows the partner changes.</summary>
    public ObservedCall? KeptLoad { get; init; }

    /// <summary>Whether they meet in memory that screening cannot restore, so that each trial needs a run of its own.</summary>
    public bool NeedsOwnRuns { get; init; }

    public RequestTrial AsActorsOf(RequestTrial trial) => trial with { Partner = Partner, FurtherRequest = FurtherRequest };

    public bool AreActorsOf(RequestTrial trial) => (trial.Partner, trial.FurtherRequest) == (Partner, FurtherRequest);
}
