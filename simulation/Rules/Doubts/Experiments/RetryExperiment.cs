using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Doubts.Experiments;

/// <summary>See <see cref="Experiment.Retry"/>. It helps if it completes the effect, and repeating the request is harmless.</summary>
internal sealed class RetryExperiment : Experiment
{
    public override ExperimentResult ResultIn(Evidence evidence)
    {
        if (evidence.Fault is not { Retried: { } both })
        {
            return new(Helps: null, evidence.IsDirect ? "Not tried, because the test calls the method directly." : null);
        }

        // The finding already says what the retry has done.
        if (!both.WithoutTimestamps().Is(evidence.Once.WithoutTimestamps()))
        {
            return new(Helps: false);
        }

        // A client cannot tell this failure from one after the last call, so it would repeat a complete request too.
        Expectation expected = evidence.Expected;
        Effect sentAgain = expected.CallsSentAgainIn(expected.Twice).Where(call => !LookupCall.MayBeLookup(call, expected));
        if (sentAgain.Where(expected.StartsNewWork).Parts is [var harmful, ..])
        {
            return new(Helps: false, $"But clients cannot safely repeat it: if only the answer was lost, {harmful.Subject} is sent twice.");
        }

        return sentAgain.Parts is [var again, ..]
            ? new(Helps: true, $"If only the answer was lost, a retry sends {again.Subject} twice, so that call must be idempotent.")
            : new(Helps: true);
    }
}
