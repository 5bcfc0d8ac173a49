using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Trials;

/// <summary>One call fails, and nothing else happens. For example, the connection breaks before an INSERT arrives.</summary>
internal sealed class CallFailureTrial(CallFault fault) : TrialKind
{
    public override string Name { get; } = fault.Kind.ToString();

    public override MachineFaultKind? Fault => fault.Kind;

    public override TimeSpan? FaultDuration => fault.Duration;

    /// <summary>A redelivery fails no call, and has a <see cref="RedeliveryTrial">kind of its own</see>.</summary>
    public static IEnumerable<CallFailureTrial> ForEachFault() =>
        from fault in CallFault.All where fault.Kind != MachineFaultKind.Redelivery select new CallFailureTrial(fault);

    public override IEnumerable<RequestTrial> Select(TrialSelection selection)
    {
        if (!fault.IsTriedByDefault)
        {
            return [];
        }

        // A worker repeats its calls in every round, so the first of each suffices.
        return selection.AtCalls(this).Concat(selection.AtBackgroundCalls(this).Where(static trial => trial.Occurrence == 0))
            .Concat(selection.Pairs.SelectMany(pair => AtCallsOfPartner(pair).Select(pair.AsActorsOf)));
    }

    public override string Condition(ObservedCall? call, string? partner) => fault.Condition(call?.Protocol);

    // The search of the partner's own route fails each of its calls, and judges the rows. A further request can show more only if the
    // partner has committed, and then misses its next step, such as the invalidation of a cache.
    private IEnumerable<RequestTrial> AtCallsOfPartner(ActorPair pair)
    {
        if (pair is not { FurtherRequest: not FurtherRequest.None, PartnerFirst.Partner: var partner })
        {
            return [];
        }

        return fault.Kind switch
        {
            MachineFaultKind.AnswerLost => AtWrites(inDatabase: true).TakeLast(1),
            MachineFaultKind.RequestLost => AtWrites(inDatabase: false),
            _ => [],
        };

        List<RequestTrial> AtWrites(bool inDatabase) =>
            new TrialSelection(partner).At(CallOwners.Other, this, call => call.Writes && call.Protocol.IsSql == inDatabase);
    }
}
