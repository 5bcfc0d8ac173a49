using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Planning;

/// <summary>Recognizes a cache by its effect: the first execution of a request makes a query, and a later one omits it.</summary>
internal static class KeptLoads
{
    /// <summary>Returns the calls with which the requests of an execution may have loaded rows.</summary>
    public static ObservedCall[] QueriesOf(RequestOutcome outcome) =>
        [.. outcome.Calls.Where(static call => call is { Owner: not CallOwners.Background, Protocol.IsSql: true })];

    /// <summary>Returns the queries whose results a request keeps, if a host without them must give the same answer.</summary>
    /// <param name="plan">The plan of its screening.</param>
    /// <param name="cold">Its first execution.</param>
    /// <param name="sequence">Two later executions, before which the rows were restored.</param>
    public static ObservedCall[] Of(RequestPlan plan, RequestOutcome cold, TrialResult sequence)
    {
        RequestOutcome warm = sequence.Outcomes()[^1];
        ObservedCall[] loads =
            Array.FindAll(QueriesOf(cold), load => TableNames.ReadBy(load).Any() && !warm.HasCall(load.Name) && !IsChangedBy(load, cold));
        if (plan.IsQuery)
        {
            return cold.Rows is [] ? loads : [];
        }

        // Two kinds of commands rightly answer differently without their caches. One keeps its data in Redis. The other replays a stored
        // answer, and so changes no rows in its later executions, although those of the first have been restored.
        bool usesCacheServer = cold.Calls.Any(static call => call.Protocol.Role == ServerRole.Cache);
        bool mayReplay = plan.HasIdempotencyKey || sequence.Second?.Status != cold.Status || sequence.First.Rows.Count != cold.Rows.Count;
        return usesCacheServer || mayReplay ? [] : Array.FindAll(loads, load => !sequence.First.HasCall(load.Name));
    }

    public static bool IsChangedBy(ObservedCall load, RequestOutcome outcome) => outcome.Rows.Any(row => row.IsReadBy(load));
}
