using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts.Experiments;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A worker may only be backing off after a failure. SimGraph normally checks that with further requests, but it cannot if the test has
/// frozen its clock, or if its access token expires within the hour.
/// </summary>
internal sealed class WorkerPauses : Doubt
{
    public override string Name => "worker-pauses";

    public override bool AppliesTo(Breach breach, Evidence evidence) => breach.Harm == Harm.Standstill;

    public override string Condition(Breach breach, Evidence evidence) => "the worker only pauses after a failure";

    public override Experiment ExperimentFor(Breach breach, Evidence evidence) => Experiment.Wait;
}
