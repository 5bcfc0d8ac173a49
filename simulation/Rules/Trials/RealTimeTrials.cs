using SimGraph.Rules.Calls;
using SimGraph.Rules.Routes;

namespace SimGraph.Rules.Trials;

/// <summary>The trials that need no simulator. The package SimGraph.Regression executes them, and the tool prints tests for them.</summary>
internal static class RealTimeTrials
{
    public static bool Include(RequestTrial trial)
    {
        bool hasOnlyRequests = trial is { IsBackground: false, UsesReplica: false, FurtherRequest: FurtherRequest.None };
        bool actsBetweenCalls = trial is { Part: CallPart.Request, Hold: LongHold.None };
        bool requestsReachState = trial.State is null or { Kind: StateKind.Boundary, Table: null };
        bool isKnownKind = trial.SeeksState || trial.Kind is OverlapTrial or CallFailureTrial or RepetitionTrial;
        return hasOnlyRequests && actsBetweenCalls && requestsReachState && isKnownKind;
    }

    /// <summary>Whether a request is meant to change nothing. Any other one gets no trials unless it changes a row.</summary>
    public static bool ComparesOnlyResponses(Route route, IEnumerable<ObservedCall> calls) =>
        route.HttpMethod is "GET" or "HEAD" && !calls.SelectMany(static call => call.Statements).Any(static sql => sql.Facts.Changes);
}
