using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class SingleInstance : RequestRule
{
    public override string Name => "single-instance";

    public override string Claim => "Two replicas have the effect of one.";

    public override string Predicate => "has another result";

    public override string Repair =>
        "Keep locks and caches in a shared server. Claim work with FOR UPDATE SKIP LOCKED, a conditional UPDATE or a unique index.";

    public override bool IsOfDesign => true;

    public override Judgement Check(Evidence evidence)
    {
        Judgement wrong = RequestRules.CheckOneHost(evidence).Judgement;
        bool hasActed = evidence.Trial.First.Calls.Any(static call => call is { IsOfReplica: true, Writes: true });
        if (wrong.IsSound || wrong.IsMinor || !hasActed)
        {
            return Judgement.Sound;
        }

        return Judgement.Warning("only one instance runs, also during a deployment", wrong.Difference) with
        {
            Exception = wrong.Exception,
            Observation = wrong.Observation,
            SharedCause = evidence.IsBackground ? $"{Name} {Workers.PlaceOf(evidence)}" : null,
        };
    }
}
