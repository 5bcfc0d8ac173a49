using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Comparison;

// The evidence decides this, and not the rule. For example, a retry that hangs and a retry that is refused both break no-recovery, but only
// the refusal may be intended.
//
// What a failed call leaves undone is no witness, and neither is what an error handler writes. No execution without faults takes that
// path, so none shows what the application means to leave there: a sign-in may use up its challenge on purpose, even if it then fails.
/// <summary>Finds the observation that shows a breach to be wrong without an assumption about the design.</summary>
internal static class Witness
{
    /// <summary>Returns the observation as a sentence; null if there is none.</summary>
    public static string? Of(Breach breach, Evidence evidence) =>
        OfProgress(breach, evidence) ?? OfCommits(breach, evidence) ?? OfTest(breach, evidence);

    /// <summary>Whether a test can continue with the response of the trial, so that its assertions can judge the breach.</summary>
    public static bool IsOpenToTest(Breach breach, Evidence evidence)
    {
        if (breach.Harm is Harm.IgnoredCall or Harm.StaleEntry)
        {
            return true;
        }

        // A response that reports the failure fails the test too, and so does background work that is merely late.
        bool respondsAsUsual = evidence is { Answer: AnswerChange.Usual, IsBackground: false };
        bool isHttp = evidence.Expected.Plan is { IsDirect: false, IsHandler: false };
        return breach.Harm == Harm.Loss && isHttp && respondsAsUsual && evidence.Trial.Trial is { StartsHost: false, State: null };
    }

    private static string? OfProgress(Breach breach, Evidence evidence)
    {
        RequestOutcome[] outcomes = evidence.UsuallyEnds ? [.. evidence.Trial.Outcomes()] : [];
        if (outcomes.Any(static one => one.HasHostStopped))
        {
            return "The application ends.";
        }

        if (outcomes.Any(static one => one is { Status: RequestOutcome.Hung } or { OtherStatus: RequestOutcome.Hung }))
        {
            return "A request never gets a response.";
        }

        if (breach.Harm == Harm.Defect && evidence.Trial.Stop is { Outcome: StopOutcome.Hangs })
        {
            return "The stop of the host never ends.";
        }

        return breach.Harm == Harm.Standstill ? "Background work ends, and does not resume." : null;
    }

    private static string? OfCommits(Breach breach, Evidence evidence)
    {
        // SimGraph cannot read the state of another server. Only its responses can show that it has acted on each call.
        Effect changes = breach.Difference.Where(part => !part.IsCall || evidence.Expected.StartsNewWork(part));
        if (breach.Harm == Harm.Conflict)
        {
            return changes.HasData ? "The two requests commit what no sequence of them commits." : null;
        }

        // A repetition by the client is itself a sequence of requests, so only the changes before it count.
        if (breach.Harm != Harm.Copy || evidence.Fault is not { } fault)
        {
            return null;
        }

        Effect repeated = fault.Doubled.Plus(fault.Duplicates);
        return changes.Has(repeated.Contains) ? "One request commits a change twice that it otherwise commits once." : null;
    }

    private static string? OfTest(Breach breach, Evidence evidence) =>
        evidence.TestFailure is not null && IsOpenToTest(breach, evidence) ? "The request reports success, and its own test fails." : null;
}
