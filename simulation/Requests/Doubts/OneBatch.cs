using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// A request may be meant to process one batch, as <c>POST /reminders/send</c> does for the oldest hundred.
/// </summary>
internal sealed class OneBatch : Doubt
{
    public override string Name => "one-batch";

    public override bool AppliesTo(Breach breach, Evidence evidence) => IsSingleQuery(evidence);

    public override string Condition(Breach breach, Evidence evidence) =>
        $"one request is meant to process at most {evidence.State!.Count} rows";

    /// <summary>Whether the request itself has made the query with the limit, and has not asked for a second page.</summary>
    public static bool IsSingleQuery(Evidence evidence)
    {
        ObservedCall[] calls = evidence.Trial.First.CallsOf(CallOwners.Request);
        return calls.Any(call => call.Name == evidence.State!.Call)
            && calls.Count(call => SqlText.LimitOf(call.Text) == evidence.State!.Count) == 1;
    }
}
