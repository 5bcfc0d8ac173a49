using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts.Experiments;

/// <summary>
/// A way to try the condition of a doubt. The run that confirms a finding carries it out. If it fails, the doubt is refuted: the finding
/// is then an error that says what was tried, unless another doubt applies.
/// </summary>
internal abstract class Experiment
{
    /// <summary>Let an hour pass, in which leases expire, workers run, and the client repeats a request that is refused.</summary>
    public static Experiment Wait { get; } = new WaitExperiment();

    /// <summary>Let the client repeat the request.</summary>
    public static Experiment Retry { get; } = new RetryExperiment();

    public abstract ExperimentResult ResultIn(Evidence evidence);
}
