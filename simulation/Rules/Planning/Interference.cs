using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Planning;

/// <summary>Tells from the sequences of two requests whether one depends on the other, so that their overlaps are worth a try.</summary>
internal static class Interference
{
    /// <param name="requestFirst">The request, and then its partner.</param>
    /// <param name="partnerFirst">The opposite order.</param>
    public static bool Exists(TrialResult requestFirst, TrialResult partnerFirst)
    {
        RequestOutcome request = requestFirst.First, partner = partnerFirst.First;
        bool shareRow = request.Rows.Any(one => partner.Rows.Any(one.IsOfSameRow));
        return shareRow || IsInfluenced(request, partnerFirst) || IsInfluenced(partner, requestFirst);
    }

    /// <summary>Whether a query on which a request bases its writes has another answer in a second execution, or may have.</summary>
    public static bool ReadsOtherData(RequestOutcome first, RequestOutcome second)
    {
        return ChecksOf(first).Zip(ChecksOf(second), Differ).Contains(true);

        bool Differ(ObservedCall one, ObservedCall other) => one.Name == other.Name && (one.Answer != other.Answer || MayDiffer(other));

        bool MayDiffer(ObservedCall query) =>
            query is { HasUnknownValues: true, HasNoRows: false } && second.Rows.Any(row => row.IsReadBy(query));
    }

    /// <summary>Returns the queries of a request before its last write.</summary>
    public static IEnumerable<ObservedCall> ChecksOf(RequestOutcome outcome)
    {
        ObservedCall[] calls = [.. outcome.Calls.Where(call => !LaterWork.IsLater(call, outcome))];
        return calls.Take(Array.FindLastIndex(calls, static call => Changes(call) || call.Effect is not null))
            .Where(static call => !Changes(call) && TableNames.ReadBy(call).Any());

        static bool Changes(ObservedCall call) => TableNames.WrittenBy(call).Any();
    }

    private static bool IsInfluenced(RequestOutcome alone, TrialResult sequence) => sequence.Second is { } both
        && (both.Status != alone.Status || both.Rows.Count != sequence.First.Rows.Count + alone.Rows.Count || ReadsOtherData(alone, both));
}
