using SimGraph.Hosting.Requests.Calls;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>The trials that need no simulator. The package SimGraph.Regression executes them, and the tool prints tests for them.</summary>
internal static class RealTimeTrials
{
    public static bool Include(RequestTrial trial)
    {
        bool hasOnlyRequests = trial is { IsBackground: false, UsesReplica: false, FurtherRequest: FurtherRequest.None };
        bool actsBetweenCalls = trial is { Part: CallPart.Request, Hold: LongHold.None };
        bool requestsReachState = trial.State is null or { Kind: StateKind.Boundary, Table: null };
        bool isKnownKind = trial.IsProbe || trial.Kind is OverlapTrial or CallFailureTrial or RepetitionTrial;
        return hasOnlyRequests && actsBetweenCalls && requestsReachState && isKnownKind;
    }
}
