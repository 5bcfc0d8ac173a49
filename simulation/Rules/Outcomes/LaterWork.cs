using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Outcomes;

/// <summary>Finds the work that completes a request after its answer, such as the relay of an outbox.</summary>
internal static class LaterWork
{
    /// <summary>A statement that occurs so often is a poll, whose count depends on the time.</summary>
    public const int PollsMin = 3;

    /// <summary>Returns its calls that contribute to the effect. Polls of other tables do not.</summary>
    public static ObservedCall[] WritesOf(RequestOutcome outcome) =>
        [.. outcome.Calls.Where(call => IsLater(call, outcome)).Where(call => Contributes(call, outcome))];

    public static bool IsLater(ObservedCall call, RequestOutcome outcome) =>
        call.Owner == CallOwners.Background || call.Step > outcome.AnswerStep;

    private static bool Contributes(ObservedCall call, RequestOutcome outcome) =>
        outcome.Effects.Any(effect => effect.Name == call.Name) || outcome.Rows.Any(row => TableNames.IsWritten(row.Table, call));
}
