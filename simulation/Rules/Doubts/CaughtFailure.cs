using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts.Experiments;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A handler without a result has caught an exception, and may report it through another object. For example, it adds the error to a list
/// of notifications, which the controller turns into a status.
/// </summary>
/// <remarks>That helps only if a retry of the caller then completes the work.</remarks>
internal sealed class CaughtFailure : Doubt
{
    public override string Name => "caught-failure";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        bool hasFailedSilently = breach.Harm == Harm.Loss && !evidence.Kind.ReplacesHost;
        return evidence.Trial.First.MayHaveNotified && (hasFailedSilently || evidence.Overlap is not null);
    }

    public override string Condition(Breach breach, Evidence evidence) => "the handler reports what it has caught";

    public override Experiment? ExperimentFor(Breach breach, Evidence evidence) =>
        evidence is { Overlap: null, IsBackground: false } ? Experiment.Retry : null;
}
