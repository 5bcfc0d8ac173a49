using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>The second copy of an overlap goes to another host. A lock in memory, such as a semaphore, then guards nothing.</summary>
internal sealed class ReplicaOverlapTrial : OverlapTrial
{
    public override string Name => "ReplicaOverlap";

    public override string Title => "second replica";

    public override bool UsesReplica => true;

    public override bool StartsWithReplica => true;

    public override IEnumerable<RequestTrial> Select(TrialSelection selection)
    {
        HashSet<RequestTrial> needless = [.. selection.Earlier.Where(WasNotKeptBack).Select(static result => result.Trial)];
        return selection.AtCalls(this, call => call.Writes && selection.IsAwaited(call))
            .Where(trial => !needless.Contains(new(new OverlapTrial()) { Call = trial.Call, Occurrence = trial.Occurrence }));
    }

    public override string Condition(ObservedCall? call, string? partner) => "a second replica runs";

    // If the second copy has come as far as the first on one host, no lock in memory has kept it back. A second host would add nothing.
    private static bool WasNotKeptBack(TrialResult overlap)
    {
        if (overlap.First.FaultedCall is not { } held)
        {
            return false;
        }

        return overlap.First.Calls
            .Where(static call => call.Owner == CallOwners.Other)
            .Where(call => call.At < held.At + RequestTrial.HoldTime)
            .Any(call => call.Name == held.Name || (held.IsInTransaction && Transactions.Changes(call)));
    }
}
