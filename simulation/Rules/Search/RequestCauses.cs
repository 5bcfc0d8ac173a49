using SimGraph.Rules.Findings;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Simulation.Reports;

namespace SimGraph.Rules.Search;

// One defect usually breaks many trials: at several calls, under several faults, and through several routes. A report should have one
// finding for it. So a run is dropped if another run explains it, the rest are grouped by their cause, and causes at the same source lines
// are joined. A witnessed run of each group shows the finding, or else the gravest. The runs that its repair would leave open form a
// further finding. A run that has ended in the race of a collection has no verdict about its request, and is grouped by its signature.
/// <summary>Explains the confirmed runs of all searches by the fewest findings.</summary>
internal static class RequestCauses
{
    /// <param name="logs">The searches to report. Their order decides among equals.</param>
    /// <param name="confirmed">The runs that may explain theirs, including those of other shards.</param>
    public static IEnumerable<RequestCause> Explain(IEnumerable<TrialLog> logs, IEnumerable<SearchRun> confirmed)
    {
        RequestFinding[] all = FindingsOf(confirmed);
        IEnumerable<(TrialLog Log, SearchRun Run)> unexplained =
            from log in logs
            from run in log.Confirmed
            where run.Finding is not { } own || !all.Any(other => other.Explains(own))
            orderby !run.IsError, run.Finding is { Verdict.IsMinor: true }
            select (log, run);
        return unexplained.GroupBy(static one => one.Run.Result.Cause)
            .GroupBy(static cause => (cause.First().Run.Finding?.Verdict.Site ?? cause.Key, cause.First().Run.IsError))
            .SelectMany(site => Join([.. site.SelectMany(static cause => cause)], all));
    }

    private static IEnumerable<RequestCause> Join((TrialLog Log, SearchRun Run)[] rest, RequestFinding[] all)
    {
        for (bool isFurther = false; rest is not []; isFurther = true)
        {
            SearchRun shown = rest.MaxBy(static one => (one.Run.Finding?.Verdict.IsWitnessed, one.Run.Finding?.Verdict.Gravity)).Run;
            var isOpen = rest.ToLookup(one => one.Run.Finding is { } other && shown.Finding?.LeavesOpen(other) == true);
            TrialLog[] logs = [.. isOpen[false].Select(static one => one.Log).Distinct()];
            RequestFinding? joined = shown.Finding?.JoinedWith(
                FindingsOf(isOpen[false].Select(static one => one.Run)), FindingsOf(logs.SelectMany(static log => log.Confirmed)), all);
            yield return new RequestCause(shown, joined is null ? null : joined with { SharesCause = isFurther }, logs);
            rest = [.. isOpen[true]];
        }
    }

    private static RequestFinding[] FindingsOf(IEnumerable<SearchRun> runs) =>
        [.. runs.Select(static run => run.Finding).OfType<RequestFinding>()];
}
