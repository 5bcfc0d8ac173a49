using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Comparison;

/// <summary>Finds the work that completes a request after its answer.</summary>
internal static class LaterWork
{
    // A statement that occurs so often is a poll, whose count depends on the time.
    public const int PollsMin = 3;

    /// <summary>Returns its calls that contribute to the effect. Polls of other tables do not.</summary>
    public static ObservedCall[] WritesOf(RequestOutcome outcome) =>
        [.. outcome.Calls.Where(call => IsLater(call, outcome) && Contributes(call, outcome))];

    public static bool IsLater(ObservedCall call, RequestOutcome outcome) =>
        call.Owner == CallOwners.Background || call.Step > outcome.AnswerStep;

    /// <summary>Identifies that work, whichever route has caused it.</summary>
    public static string PlaceOf(Evidence evidence)
    {
        ObservedCall? call = evidence is { IsBackground: true, Struck: { } struck } ? struck
            : WritesOf(evidence.Expected.Alone).FirstOrDefault();
        return call is { Owner: CallOwners.Background, Worker: { } worker } ? worker : evidence.Expected.Plan.Route;
    }

    /// <summary>Whether one of its usual writes has never been made, and no other statement has taken its place.</summary>
    public static bool IsAbandoned(Evidence evidence, IReadOnlyList<string> tables)
    {
        RequestOutcome usual = evidence.Expected.Alone;
        bool isHandled = evidence.CallsAfterFault.Any(call => Touches(call) && !usual.Calls.Any(known => known.Name == call.Name));
        ObservedCall[] made = [.. evidence.Trial.First.Calls.Where(static call => call is { IsError: false, Answer: not null })];
        return !isHandled && WritesOf(usual).Where(Touches).CountBy(static write => write.Name)
            .Any(write => made.Count(call => call.Name == write.Key) < (write.Value < PollsMin ? write.Value : 1));

        bool Touches(ObservedCall call) => tables.Any(table => TableNames.IsWritten(table, call));
    }

    private static bool Contributes(ObservedCall call, RequestOutcome outcome) =>
        outcome.Effects.Any(effect => effect.Name == call.Name) || outcome.Rows.Any(row => TableNames.IsWritten(row.Table, call));
}
