using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts.Experiments;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// The changes that a failed request leaves may be harmless if its client tries again. For example, a request sets the state of an order,
/// and then fails to set that of its shipment. A retry sets both.
/// </summary>
internal sealed class ClientRepeats : Doubt
{
    public override string Name => "client-repeats";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        if (breach.Harm == Harm.Unfinished)
        {
            return true;
        }

        // Without a retry to look at, only what a retry would add again is certainly wrong.
        return breach.Harm == Harm.Remains
            && evidence.Fault is { Retried: null } fault
            && !fault.Regular.Has(static part => part is { IsInsertion: true } or { Growth: not null });
    }

    public override string Condition(Breach breach, Evidence evidence) =>
        evidence.IsDirect ? "the caller repeats it" : "clients repeat a failed request";

    public override Experiment? ExperimentFor(Breach breach, Evidence evidence) => Experiment.Retry;
}
