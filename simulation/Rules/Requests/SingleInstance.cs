using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A trial with a second host breaks any other rule, and that host has taken part. For example, a semaphore guards a counter, but each
/// replica has its own semaphore. A violation is a warning, because an application may be meant to run as one instance.
/// </summary>
internal sealed class SingleInstance : RequestRule
{
    public override string Name => "single-instance";

    public override string Claim => "Two replicas have the effect of one.";

    public override string Predicate => "has another result";

    public override string Repair =>
        "Keep locks and caches in a shared server. Claim work with FOR UPDATE SKIP LOCKED, a conditional UPDATE or a unique index.";

    public override bool IsOfDesign => true;

    public override Breach? Check(Evidence evidence)
    {
        bool hasReplicaWritten = evidence.Trial.First.Calls.Any(static call => call is { IsOfReplica: true, Writes: true });
        if (!hasReplicaWritten || RequestRules.CheckAsOneHost(evidence) is not { IsMinor: false, Breach: var breach })
        {
            return null;
        }

        return new Breach(Harm.Defect, breach.Difference)
        {
            Exception = breach.Exception,
            Observation = breach.Observation,
            SharedCause = evidence.IsBackground ? $"{Name} {Workers.PlaceOf(evidence)}" : null,
        };
    }
}
