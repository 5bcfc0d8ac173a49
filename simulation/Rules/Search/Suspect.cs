using SimGraph.Rules.Coverage;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Requests;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search;

/// <summary>A trial that waits for a run of its own.</summary>
/// <param name="Job">The job of that run.</param>
/// <param name="Pass">The pass in which it runs.</param>
internal sealed record Suspect(ConfirmJob Job, Pass Pass)
{
    /// <summary>The verdict of screening; null if only the own run can give one.</summary>
    public RequestVerdict? Expected { get; private init; }

    /// <summary>Returns the suspect for a trial that has not been screened.</summary>
    public static Suspect Of(RequestTrial trial, RequestPlan screened) =>
        new(ConfirmJob.Of(trial, screened), PlannedTrial.Of(trial, screened.References[0].First, screened.HasRival).Pass);

    /// <summary>Returns null if a screened trial has passed.</summary>
    public static Suspect? Of(TrialResult result, RequestVerdict? verdict, RequestJudge judge)
    {
        bool retries = verdict is { NeedsRetry: true } || judge.NeedsRetry(result);

        // A cache may have answered the copy. And only the assertions of the test can judge a failure that the request has ignored.
        bool isUndecided = !result.IsInjected || retries || judge.IsIgnored(result);
        if (verdict is null && !isUndecided)
        {
            return null;
        }

        // A confirmation costs as much as the first pass of another route, so only a suspected error is confirmed at once.
        Pass earliest = verdict switch
        {
            { IsError: true } => Pass.First,
            { IsMinor: true, MayRise: false } => Pass.Third,
            _ => Pass.Second,
        };

        // A retry may do harm, and a default in place of a failed read may fail the test.
        bool mayBeWorse = (retries && verdict?.IsError != true) || verdict?.Rule is FallbackValue;
        (ConfirmJob job, Pass pass) = Of(result.Trial, judge.Expected.Plan);
        return new Suspect(job with { Retries = retries }, pass > earliest ? pass : earliest) { Expected = mayBeWorse ? null : verdict };
    }
}
