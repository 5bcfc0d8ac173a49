using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Requests.Trials.Caches;

namespace SimGraph.Hosting.Driver.Tests.Requests;

// One defect usually breaks many trials: at several calls, under several faults, and through several routes. A report should have one
// finding for it. So a run is dropped if another run explains it, the rest are grouped by their cause, and causes at the same source lines
// are joined. The gravest run of each group shows the finding.
/// <summary>Explains the confirmed runs of all searches by the fewest findings.</summary>
internal static class RequestCauses
{
    /// <param name="searches">Those to report, in the order of <see cref="RequestSearch.Select"/>, which decides among equal runs.</param>
    /// <param name="confirmed">The runs that may explain theirs.</param>
    public static IEnumerable<RequestFinding> Explain(IReadOnlyList<RequestSearch> searches, IReadOnlyList<TrialRun> confirmed)
    {
        IEnumerable<(TrialLog Log, TrialRun Run)> unexplained =
            from search in searches
            from run in search.Log.Confirmed
            where !confirmed.Any(other => Explains(other, run))
            orderby !run.IsError, run.Result.RequestVerdict is { IsMinor: true }
            select (search.Log, run);
        var sites = unexplained.GroupBy(static one => one.Run.Result.Signature)
            .GroupBy(static cause => (cause.First().Run.Result.RequestVerdict?.Site ?? cause.Key, cause.First().Run.IsError));
        foreach (var site in sites)
        {
            (TrialLog Log, TrialRun Run)[] all = [.. site.SelectMany(static cause => cause)];
            TrialRun[] runs = [.. all.Select(static one => one.Run)];
            TrialRun shown = runs.MaxBy(static run => run.Result.RequestVerdict?.Gravity)!;
            IEnumerable<TrialRun> explained = confirmed.Where(run => runs.Any(own => own == run || Explains(own, run)));
            yield return new RequestFinding(
                shown,
                [.. all.Select(static one => one.Log).Distinct()],
                [.. explained.Select(static run => run.Result.Signature).Distinct()])
            {
                Doubts = shown.IsError ? [] : DoubtsOf(runs.Prepend(shown), shown.Result.RequestVerdict!.IsMinor),
            };
        }
    }

    private static string[] DoubtsOf(IEnumerable<TrialRun> runs, bool isMinor) =>
    [
        .. runs.Select(static run => run.Result.RequestVerdict).OfType<RequestVerdict>()
            .Where(verdict => verdict.IsMinor == isMinor)
            .SelectMany(static verdict => verdict.Doubts).Distinct(),
    ];

    private static bool Explains(TrialRun wider, TrialRun run)
    {
        // A warning never stands for an error.
        if (run.Result.RequestVerdict is not { } verdict || (run.IsError && !wider.IsError))
        {
            return false;
        }

        if (wider.Result.Signature == verdict.WiderCause)
        {
            return true;
        }

        return wider.Result.RequestVerdict is { } widerVerdict
            && (FailsOnOneHostToo(wider, run) || FailsWithOwnCopyToo(wider, run) || LeavesSameState(widerVerdict, verdict));
    }

    // A request that is wrong on one host is wrong on two.
    private static bool FailsOnOneHostToo(TrialRun single, TrialRun replicas)
    {
        if (single.Plan.Route != replicas.Plan.Route || single.Result.RequestVerdict!.IsMinor)
        {
            return false;
        }

        return (single.Plan.Trial!.Kind, replicas.Plan.Trial!.Kind)
            is (OverlapTrial { UsesReplica: false }, ReplicaOverlapTrial) or (WriteAfterReadTrial, WriteOnReplicaTrial);
    }

    // A request that loses the update of its own copy also loses that of any other request.
    private static bool FailsWithOwnCopyToo(TrialRun copies, TrialRun pair)
    {
        if (pair.Plan.Trial!.Partner is not { } partner || copies.Plan.Trial is not { Kind: OverlapTrial, Partner: null })
        {
            return false;
        }

        (RequestVerdict ofCopies, RequestVerdict ofPair) = (copies.Result.RequestVerdict!, pair.Result.RequestVerdict!);
        bool isOneOfPair = copies.Plan.Route == pair.Plan.Route || copies.Plan.Route == pair.Plan.Partners[partner].Route;
        return isOneOfPair && ofCopies.Name == ofPair.Name && ofPair.Tables.All(ofCopies.Tables.Contains);
    }

    // Two writes without a transaction may be parted by a swallowed exception, or by a crash. One transaction repairs both.
    private static bool LeavesSameState(RequestVerdict graver, RequestVerdict warning)
    {
        if (warning is not { IsError: false, HalfDoneState: { } state } || graver.HalfDoneState != state || graver.Cause == warning.Cause)
        {
            return false;
        }

        int order = graver.Gravity.CompareTo(warning.Gravity);
        return order == 0 ? string.CompareOrdinal(graver.Cause, warning.Cause) < 0 : order > 0;
    }
}
