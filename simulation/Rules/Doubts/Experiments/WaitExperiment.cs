using SimGraph.Rules.Comparison;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Doubts.Experiments;

/// <summary>See <see cref="Experiment.Wait"/>. If the wait repairs the data, the judge drops the finding.</summary>
internal sealed class WaitExperiment : Experiment
{
    public override ExperimentResult ResultIn(Evidence evidence)
    {
        TrialResult trial = evidence.Trial;
        if (evidence.LateSuccess is { } success)
        {
            return new(Helps: true, $"Tried: a retry succeeds after {success.MinutesSince(trial.First)} min.");
        }

        if (trial.HasWaited)
        {
            bool isRefused = trial.Second is { } retry && !Statuses.IsSuccess(retry.Status);
            return new(Helps: false, $"Waiting does not help: an hour later, {(isRefused ? "retries still fail" : "it is still wrong")}.");
        }

        return new(Helps: null, trial.FrozenClock is { } clock ? $"Not tried, because the test has frozen {clock}." : null);
    }
}
