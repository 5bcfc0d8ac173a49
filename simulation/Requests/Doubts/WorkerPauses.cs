using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Doubts.Experiments;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// A worker may back off after a failure, or open a circuit breaker. Further requests try that for an hour, so the doubt remains only if
/// they cannot: the test has frozen its clock, or its token has expired.
/// </summary>
internal sealed class WorkerPauses : Doubt
{
    public override string Name => "worker-pauses";

    public override bool AppliesTo(Breach breach, Evidence evidence) => breach.Harm == Harm.Standstill;

    public override string Condition(Breach breach, Evidence evidence) => "the worker only pauses after a failure";

    public override Experiment ExperimentFor(Breach breach, Evidence evidence) => Experiment.Wait;
}
