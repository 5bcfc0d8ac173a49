using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Requests;

namespace SimGraph.Hosting.Model.Judging;

/// <summary>Gives a verdict its cause, title and explanation.</summary>
/// <param name="expected">The executions without faults.</param>
/// <param name="trial">The trial.</param>
/// <param name="other">The route of the other request of an overlap; otherwise the request's own.</param>
/// <param name="isDirect">Whether the request is the call of a method.</param>
internal sealed class VerdictText(Expectation expected, TrialResult trial, string other, bool isDirect)
{
    private readonly Effect _effect = expected.Reader.Read(trial.First);

    public static ObservedCall? StruckCallOf(TrialResult trial) => trial.First.Calls.FirstOrDefault(static call => call.Fault is not null);

    public static (string Name, string Predicate, string Repair) Of(RequestRule rule) => rule switch
    {
        RequestRule.HostStops => ("host-stops", "stops the host",
            "Catch the exception inside the loop of the background service, and try again in the next round."),
        RequestRule.Hang => ("hang", "hangs", "Complete every waiting task on the error path, and give each wait a timeout."),
        RequestRule.UnrelatedException => ("exception", "throws an unrelated exception",
            "Let the original error propagate, or handle the missing result."),
        RequestRule.NoRecovery => ("no-recovery", "does not work again",
            "Release locks and reset state in a finally block, and do not keep a failed task or connection."),
        RequestRule.Partial => ("partial", "is applied in part",
            "Make all writes in one transaction, and call other servers through an outbox."),
        RequestRule.Repeated => ("repeated", "is applied twice",
            "Choose a unique key before the first attempt, so that a retry recognizes a write that has been committed."),
        RequestRule.Resent => ("resent", "repeats a call to another server",
            "Send an Idempotency-Key or a message ID that is the same for every attempt, such as the key of the row."),
        RequestRule.Lost => ("lost", "reports success without its whole effect",
            "Report the failure to the caller, or keep the work in a table until it has succeeded."),
        RequestRule.Overlap => ("overlap", "has a result that no sequence has",
            "Let the database decide: use a unique index, a condition in the UPDATE, a concurrency token or SELECT ... FOR UPDATE."),
        RequestRule.OverlapStatus => ("overlap-status", "gives an answer that no sequence gives",
            "Check the number of changed rows, catch the conflict, and answer as for a second request or with 409."),
        RequestRule.WrongStatus => ("status", "blames the client",
            "Catch only the errors that the client has caused, and answer others with 500 or 503."),
        RequestRule.Ignored => ("ignored", "reports success but gives wrong data",
            "Do not ignore the failure of this call: repeat it, or report it to the caller."),
        RequestRule.Redelivered => ("redelivered", "is applied twice",
            "Let the consumer store the ID of each message in the transaction of its changes, and skip the IDs that it knows."),
        _ => throw new ArgumentOutOfRangeException(nameof(rule)),
    };

    public RequestVerdict Explain(RequestVerdict verdict, RequestError? exception, string? testFailure)
    {
        string routes = string.Join(" and ", new SortedSet<string>(StringComparer.Ordinal) { expected.Route, other });
        bool isOfException = verdict.Rule is RequestRule.HostStops or RequestRule.UnrelatedException;
        string place = (isOfException ? exception?.Signature : null) ?? (trial.Trial.IsBackground ? BackgroundPlace() : routes);

        // One missing catch in a worker lets the exceptions of all its calls escape.
        if (verdict.Rule == RequestRule.HostStops && exception?.Text.Split('\n')[^1].Trim() is ['a', 't', ' ', ..] outermost)
        {
            place = outermost.Split('(')[0];
        }

        string subject = expected.Route;
        if (trial.Trial.IsBackground)
        {
            subject = isOfException ? "Background work" : $"{subject}, with its background work,";
        }

        string?[] lines =
        [
            verdict.Rule == RequestRule.HostStops ? "The host has stopped, so it serves no further request." : DescribeOutcome(),
            verdict.Rule is RequestRule.Partial or RequestRule.Resent or RequestRule.NoRecovery ? DescribeRetry() : null,
            verdict.Rule == RequestRule.Ignored ? $"Then the test fails: {testFailure}" : exception?.Text,
            verdict.Doubt is { } doubt ? $"This is sound if {doubt}." : null,
        ];
        return verdict with
        {
            Cause = verdict.Cause.Length > 0 ? verdict.Cause : $"{verdict.Name} {place}",
            Title = $"{subject} {Of(verdict.Rule).Predicate} if {TrialText.ConditionOf(trial.Trial, StruckCallOf(trial), other)}",
            Explanation = string.Join('\n', lines.OfType<string>()),
        };
    }

    private static string Describe(int? status) => status == RequestOutcome.Hung ? "none" : $"{status}";

    // One worker serves many routes, and has several calls.
    private string BackgroundPlace() =>
        StruckCallOf(trial)?.Source is { } source ? $"background work in {source.Split(':')[0]}" : "background work";

    private string DescribeOutcome()
    {
        string answer = trial.First.Status switch
        {
            var own when trial.First.OtherStatus is { } second => $"The answers are {Describe(own)} and {Describe(second)}.",
            RequestOutcome.Hung => $"There is no answer after {RequestOutcome.PatienceSeconds} s.",
            RequestOutcome.Cancelled => "The request is cancelled.",
            var status when isDirect => status == RequestOutcome.Returned ? "The method returns." : "The method throws.",
            var status => $"The answer is {status}.",
        };
        if (!expected.CanCompare(trial) || (_effect.IsEmpty && expected.Once.IsEmpty))
        {
            return answer;
        }

        if (trial.Trial.Kind == TrialKind.Overlap && expected.Orders is [{ Second: { } both }, ..])
        {
            string committed = EffectText.Of(_effect, expected.Reader.Read(both));
            return string.Join('\n', [$"{answer} Committed: {committed}.", .. expected.Orders.Select(DescribeOrder)]);
        }

        string usual = _effect.Is(expected.Once) ? "the same" : EffectText.Of(expected.Once, _effect);
        return $"{answer} Committed: {EffectText.Of(_effect, expected.Once)}. Without the fault: {usual}.";
    }

    private string DescribeOrder(TrialResult order)
    {
        Effect effect = expected.Reader.Read(order.Second!);
        string answers = order.Trial.Kind == TrialKind.PartnerFirst
            ? $"In the opposite order: {order.Second!.Status} and {order.First.Status}"
            : $"In sequence: {order.First.Status} and {order.Second!.Status}";
        return $"{answers}, with {(effect.Is(_effect) ? "the same effect" : EffectText.Of(effect, _effect))}.";
    }

    private string? DescribeRetry() => trial.Second switch
    {
        null => null,
        { Status: RequestOutcome.Hung } => $"A retry without a fault has no answer after {RequestOutcome.PatienceSeconds} s.",
        var retry when expected.Reader.Read(retry).Is(_effect) => $"A retry gets {retry.Status}, and changes nothing.",
        var retry when expected.Reader.Read(retry).Is(expected.Once) => $"A retry gets {retry.Status}, and completes it.",
        var retry => $"A retry gets {retry.Status}. Committed by both: {EffectText.Of(expected.Reader.Read(retry), expected.Once)}.",
    };
}
