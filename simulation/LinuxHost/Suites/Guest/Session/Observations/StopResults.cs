using SimGraph.Hosting.Guest.Stops;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Rules.Stops.Judging;
using SimGraph.Rules.Stops.Rules;

namespace SimGraph.Hosting.Suites.Guest.Session.Observations;

/// <summary>Puts the findings about stops into the result of a test.</summary>
internal static class StopResults
{
    /// <summary>Returns the result with the gravest finding as its verdict; null if there is none.</summary>
    /// <param name="review">The stops of the run.</param>
    /// <param name="result">The result of a test that has passed, or whose own verdict does not count.</param>
    /// <param name="test">The name of the test.</param>
    /// <param name="isStuck">Whether the test has failed or hangs.</param>
    public static TestRunResult? AsLeak(StopReview review, TestRunResult result, string test, bool isStuck)
    {
        if (review.Rulings(isStuck).FirstOrDefault() is not ({ } stop, var ruling))
        {
            return null;
        }

        StopVerdict verdict = VerdictOf(stop, ruling);
        return result with
        {
            Verdict = TestVerdict.Leak,
            Test = test,
            Signature = SignatureOf(verdict, ruling),
            Message = ruling.Story(),
            Frames = [],
            Stop = verdict,
        };
    }

    /// <summary>Names the stop for which a hung or failed test has waited, if there is one. The test keeps its verdict.</summary>
    public static TestRunResult ExplainFailure(StopReview review, TestRunResult result)
    {
        (ObservedStop? stop, StopRuling ruling) =
            review.Rulings(isStuck: true).FirstOrDefault(static one => one.Ruling.Stop.Outcome == StopOutcome.Hangs);
        if (stop is null)
        {
            return result;
        }

        // Without a certain cause, the failure of the test remains the finding.
        if (!ruling.IsError)
        {
            return result with { Message = $"{ruling.Title}.\n{result.Message}" };
        }

        StopVerdict verdict = VerdictOf(stop, ruling) with { OtherSignatures = [result.Signature] };
        return result with { Signature = SignatureOf(verdict, ruling), Message = $"{ruling.Story()}\n{result.Message}", Stop = verdict };
    }

    // Baselines contain these words. A stop that hangs or gives up is a defect of its own, beside the work that it may leave.
    private static string SignatureOf(StopVerdict verdict, StopRuling ruling) => ruling switch
    {
        { Stop.Outcome: StopOutcome.Hangs, IsError: true } => $"hangs {verdict.Method}{StopWords.ConditionOf(ruling.Stop)}",
        { Stop.Outcome: StopOutcome.GaveUp, Rule: StopTimesOut } => $"gives up {verdict.Method}",
        { IsError: true } => $"outlives {verdict.Method}",
        _ => $"late after {verdict.Method}",
    };

    private static StopVerdict VerdictOf(ObservedStop stop, StopRuling ruling)
    {
        ObservedWork? work = ruling.Breach.Work;
        string owner = StartedWork.NameOf(stop.Owner.Type);

        // A hang is about the stop, and so does not stand for other findings about the work.
        bool isAboutWork = ruling.Stop.Outcome != StopOutcome.Hangs;
        return new StopVerdict(ruling.Title, stop.PlaceOf(work), ruling.IsError)
        {
            Classes = isAboutWork && work?.Class is { } code ? [owner, code] : [owner],
            Basis = ruling.Basis,
            Steps = ruling.Steps(),
        };
    }
}
