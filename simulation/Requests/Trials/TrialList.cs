using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials.Caches;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>Asks every kind for its trials of one request, and puts them in order.</summary>
internal static class TrialList
{
    /// <summary>Lists the trials that start no host. A fault in background work may end a worker, so those come last.</summary>
    public static List<RequestTrial> WithOneHost(TrialSelection selection) =>
    [
        .. TrialKinds.All.Where(static kind => !kind.StartsHost)
            .SelectMany(kind => kind.Select(selection))
            .OrderBy(static trial => trial.IsShared),
    ];

    /// <summary>Lists the trials with a second replica, and then those that replace the host.</summary>
    public static List<RequestTrial> WithNewHosts(TrialSelection selection)
    {
        RequestOutcome usual = selection.Usual;
        bool isComparable = usual.HasEffect && !usual.HasUnknownRows;
        if (!isComparable || usual.LacksGuard)
        {
            return [];
        }

        return
        [
            .. TrialKinds.All.Where(static kind => kind.StartsHost)
                .SelectMany(kind => kind.Select(selection))
                .OrderBy(static trial => (trial.Kind.ReplacesHost, trial.Call is not [], trial.IsBackground)),
        ];
    }

    /// <summary>Lists the trials of a method that a test calls directly. It cannot be copied or held, so its calls only fail.</summary>
    public static List<RequestTrial> OfDirectCall(RequestOutcome usual) =>
    [
        .. TrialKinds.All.OfType<CallFailureTrial>()
            .SelectMany(kind => kind.Select(new TrialSelection(usual)))
            .Where(static trial => !trial.IsBackground),
    ];

    /// <summary>Lists the trials of a cached request with one partner.</summary>
    public static List<RequestTrial> OfCache(CachedLoad cached, int partner) =>
    [
        .. from kind in TrialKinds.All.OfType<CachedReadTrial>()
           from trial in kind.Select(cached)
           select trial with { Partner = partner },
    ];
}
