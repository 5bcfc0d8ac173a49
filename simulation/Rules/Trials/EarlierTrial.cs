using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Trials;

/// <summary>What a trial with one host says about the need for trials with new hosts. Later screenings get this, and no rows.</summary>
/// <param name="Trial">The trial.</param>
/// <param name="AnswersEarly">See <see cref="TrialResult.AnswersEarly"/>.</param>
/// <param name="HasCaughtUp">Whether the second actor has come as far as the held one, so that no lock has kept it back.</param>
internal sealed record EarlierTrial(RequestTrial Trial, bool AnswersEarly, bool HasCaughtUp)
{
    public static EarlierTrial Of(TrialResult result)
    {
        bool hasCaughtUp = result.First.FaultedCall is { } held && result.First.Calls
            .Where(call => (call.Owner == CallOwners.Other || call.IsOfReplica) && call.Step <= held.ReleaseStep)
            .Any(call => call.Name == held.Name || (held.IsInTransaction && Transactions.Changes(call)));
        return new EarlierTrial(result.Trial, result.AnswersEarly, hasCaughtUp);
    }
}
