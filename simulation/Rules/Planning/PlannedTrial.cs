using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Planning;

// Overlaps with one switch and failed calls show most defects, so they form the first pass. It includes the reads: a check and its
// write can be parted between two queries, and a query may follow a commit. It needs no request of another test, and so can begin
// while tests still wait for their first run. Two copies of one user's order may clash over its cart, and so hide the lost update of
// the stock. Therefore the pass also has the overlaps with the second request of a generated file.
//
// Redeliveries run before failed calls. Both can show the same defect, but only the story of a redelivery has the consumer's calls.

/// <summary>A trial, and the pass to which it belongs.</summary>
internal sealed record PlannedTrial(RequestTrial Trial, Pass Pass)
{
    /// <param name="trial">The trial.</param>
    /// <param name="usual">An execution of its request without a fault.</param>
    /// <param name="hasRival">See <see cref="RequestPlan.HasRival"/>.</param>
    public static PlannedTrial Of(RequestTrial trial, RequestOutcome usual, bool hasRival = false) => new(trial, trial switch
    {
        { SecondSwitch: not null } or { State: not null } => Pass.Third,
        { UsesReplica: true } or { Kind.ReplacesHost: true } => Pass.Third,
        { Kind: RedeliveryTrial } => Pass.First,
        { Kind: OverlapTrial, Partner: 0, IsOfPartner: false, IsBackground: false, Hold: LongHold.None } when hasRival => Pass.First,
        { Partner: not null } or { IsBackground: true } or { Hold: not LongHold.None } => Pass.Second,
        { Kind: OverlapTrial } => Pass.First,
        { Kind: CallFailureTrial } when IsFirstFailure(trial, usual) => Pass.First,
        _ => Pass.Second,
    });

    /// <summary>
    /// Returns its pass once other trials have shown errors. For example, if two copies lose an update in one order, all their other
    /// orders wait for the last pass.
    /// </summary>
    public Pass PassAfter(IEnumerable<RequestTrial> failed) => failed.Any(HasSameActorsAndFault) ? Pass.Last : Pass;

    // A lost response leaves other rows than a lost request only if the call commits. SQLite has no connection that could lose either.
    private static bool IsFirstFailure(RequestTrial trial, RequestOutcome usual)
    {
        ObservedCall? call = usual.CallsOf(trial.Owner).Where(one => one.Name == trial.Call).ElementAtOrDefault(trial.Occurrence);
        return call is not null && trial.Kind.Fault switch
        {
            MachineFaultKind.RequestLost => true,
            MachineFaultKind.AnswerLost => Transactions.Commits(call),
            _ => !call.Faults.Contains(MachineFaultKind.RequestLost),
        };
    }

    // The other members of a trial only say at which call, and for how long, it interferes.
    private bool HasSameActorsAndFault(RequestTrial other) =>
        (other.Kind, other.State, other.Partner, other.IsBackground, other.Sender, other.FurtherRequest)
            == (Trial.Kind, Trial.State, Trial.Partner, Trial.IsBackground, Trial.Sender, Trial.FurtherRequest);
}
