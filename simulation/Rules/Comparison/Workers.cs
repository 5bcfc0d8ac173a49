using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Comparison;

/// <summary>What a trial shows about the background work that completes a request.</summary>
internal static class Workers
{
    /// <summary>
    /// Identifies the background work by the method of its worker, so that routes that share a worker agree. Without a known method, the
    /// route identifies it.
    /// </summary>
    public static string PlaceOf(Evidence evidence)
    {
        ObservedCall? call = evidence.IsBackground ? evidence.FaultedCall : null;
        call ??= LaterWork.WritesOf(evidence.Expected.Alone).FirstOrDefault();
        return call is { Owner: CallOwners.Background, Worker: { } worker } ? worker : evidence.Expected.Plan.Route.ToString();
    }

    /// <summary>
    /// Whether the worker has dropped the job: one of its usual writes to these tables was never made, and no other statement has taken
    /// its place. A worker that marks the job as failed has not abandoned it.
    /// </summary>
    public static bool HaveAbandoned(Evidence evidence, IReadOnlyList<string> tables)
    {
        RequestOutcome usual = evidence.Expected.Alone;
        HashSet<string> usualNames = [.. usual.Calls.Select(static call => call.Name)];
        if (evidence.CallsAfterFault.Where(Touches).Any(call => !usualNames.Contains(call.Name)))
        {
            return false;
        }

        ObservedCall[] succeeded = [.. evidence.Trial.First.Calls.Where(static call => call is { IsError: false, Answer: not null })];
        foreach ((string name, int usualCount) in LaterWork.WritesOf(usual).Where(Touches).CountBy(static write => write.Name))
        {
            int needed = usualCount >= LaterWork.PollsMin ? 1 : usualCount;
            if (succeeded.Count(call => call.Name == name) < needed)
            {
                return true;
            }
        }

        return false;

        bool Touches(ObservedCall call) => tables.Any(table => TableNames.IsWritten(table, call));
    }
}
