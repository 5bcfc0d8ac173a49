using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Viewer.Suites;

namespace SimGraph.Rules.Judging;

/// <summary>Describes the answers and the committed changes of a trial, beside those without a fault.</summary>
internal sealed class OutcomeText(Evidence evidence)
{
    private const int RowsMax = 30;

    private Expectation Expected => evidence.Expected;

    private TrialResult Trial => evidence.Trial;

    private Effect Committed => evidence.Committed;

    /// <summary>Describes the request before any retry, or both requests of an overlap.</summary>
    public string DescribeFirst()
    {
        string answer = DescribeAnswer();
        if (!Expected.CanCompare(Trial) || Committed.Plus(Expected.Once).IsEmpty)
        {
            return answer;
        }

        return evidence.Overlap is { } overlap
            ? $"{answer} {DescribeOverlap(overlap)}"
            : $"{answer} Committed: {CompareWithUsual(Committed)}";
    }

    /// <summary>Returns null if the client has not repeated its request.</summary>
    public string? DescribeRetry()
    {
        if (Trial.Second is not { } retry)
        {
            return null;
        }

        Effect both = Expected.Reader.Read(retry);
        string? delay = Trial.RetryMinutes is { } minutes ? $" after {minutes} min" : null;
        string answer = $"A retry{delay} gets {Describe(retry.Status, retry.Answer, Expected.Answers)}";
        return retry switch
        {
            { Status: RequestOutcome.Hung } => $"A retry without a fault has no answer after {RequestOutcome.TimeoutSeconds} s.",
            _ when both.Is(Committed) => $"{answer}, and changes nothing.",
            _ when both.Is(Expected.Once) => $"{answer}, and completes it.",
            _ => $"{answer}. Committed by both: {CompareWithUsual(both)}",
        };
    }

    /// <summary>Names the worker that usually makes a change which is still missing after the wait; null if there is none.</summary>
    public string? DescribeLaterWork(Effect difference)
    {
        if (!Trial.HasWaited || Expected.Once.Without(Committed).IsEmpty)
        {
            return null;
        }

        ObservedCall? write = LaterWork.WritesOf(Expected.Alone).DistinctBy(static call => call.Name)
            .LastOrDefault(call => difference.Has(part => part.MayBeMadeBy(call)));
        if (write?.Worker is null)
        {
            return null;
        }

        string? place = (write.OuterSource ?? write.Source)?.Place;
        return $"It is still missing after an hour. Without the fault, {write.Worker} completes it ({place}).";
    }

    /// <summary>Returns the places that differ from the expected effect, for the table on the page; null if there are none.</summary>
    /// <param name="mayShowRetry">Whether to compare the effect after the retry, if that before it is harmless.</param>
    public RowTable? CompareRows(bool mayShowRetry)
    {
        (Effect actual, Effect expected, bool hasRetry) = Compared(mayShowRetry);
        Effect shared = actual.CommonWith(expected);
        (actual, expected) = (actual.Without(shared), expected.Without(shared));

        // The cells of a row stand together, and say themselves that the other side has deleted it.
        EffectPart[] places =
        [
            .. from part in actual.Plus(expected).Parts.DistinctBy(static part => part.Place)
               group part by (part.Subject, part.IsInsertion ? null : part.Row?.Key) into row
               from part in row
               where !part.IsDeletion || !row.Any(static other => other.IsUpdate)
               select part,
        ];
        return places is [] ? null : new RowTable(
            hasRetry ? "Committed, with the retry" : "Committed",
            evidence.Overlap is null ? "Without the fault" : "Without the overlap",
            [.. places.Take(RowsMax).Select(place => EffectText.RowOf(place, actual, expected))], Math.Max(0, places.Length - RowsMax));
    }

    /// <summary>Describes the most telling place that differs from the expected effect; null if none does.</summary>
    /// <param name="wrong">The changes that a rule blames.</param>
    /// <param name="columns">See <see cref="BlamedColumns.Names"/>.</param>
    /// <param name="mayShowRetry">See <see cref="CompareRows"/>.</param>
    public string? Contrast(Effect wrong, IReadOnlyList<string> columns, bool mayShowRetry)
    {
        (Effect actual, Effect expected, bool hasRetry) = Compared(mayShowRetry);
        EffectPart? place = actual.DifferenceTo(expected).Parts
            .MinBy(part => (!wrong.At(part).Any(), part.IsTimestamp, !columns.Contains(part.Name), part.Growth is null));
        if (wrong.IsEmpty || place is null)
        {
            return null;
        }

        (string own, string usual) = EffectText.Contrast(place, actual, expected);
        if (evidence.Overlap is not null)
        {
            // If one of the requests is refused, the expected effect is that of no sequence.
            bool isOfSequence = Expected.Orders.Any(order => Expected.Reader.Read(order.Second!).Is(expected));
            return $"{own}; {(isOfSequence ? "in sequence" : "without the overlap")} {usual}";
        }

        // A missing change is wrong only beside a success, or beside another change.
        EffectPart? done = actual.Parts.MinBy(static part => (part.IsTimestamp, part.Growth is null));
        string? context = hasRetry ? "after a retry, "
            : actual.At(place).Any() ? null
            : done is not null ? $"{EffectText.Contrast(done, actual, Effect.None).Actual}, but "
            : Statuses.IsSuccess(Trial.First.Status) ? $"the answer is {Success(Trial.First.Status)}, but " : null;
        return $"{context}{own}; without the fault {usual}";
    }

    private static bool HasOnly(Effect effect, Effect shared) => !shared.IsEmpty && effect.Is(shared);

    private static string DescribeRest(Effect effect, Effect other, Effect shared) =>
        HasOnly(effect, shared) ? "only the common changes" : EffectText.Of(effect.Without(shared), other.Without(shared));

    private static string? DescribeOmitted(Effect shared) => shared.Parts.Count switch
    {
        0 => null,
        1 => " 1 other change is the same.",
        var count => $" {count} other changes are the same.",
    };

    private (Effect Actual, Effect Expected, bool HasRetry) Compared(bool mayShowRetry)
    {
        if (!Expected.CanCompare(Trial) || evidence.Kind is UndisturbedTrial)
        {
            return (Effect.None, Effect.None, false);
        }

        Effect expected = evidence.Overlap?.Nearest ?? Expected.Once;
        bool isAllOrNothing = Committed.IsEmpty || Committed.Is(expected);
        RequestOutcome? retry = mayShowRetry && isAllOrNothing ? Trial.Second : null;
        return (retry is null ? Committed : Expected.Reader.Read(retry), expected, retry is not null);
    }

    private string Describe(int status, AnswerContent answer, AnswerReader usual) => status switch
    {
        RequestOutcome.Hung => "none",
        _ when Statuses.IsSuccess(status) => $"{Success(status)}{usual.Describe(answer)}",
        _ => Expected.Plan.HasNoStatus ? $"{answer.Body}" : $"{status}",
    };

    private string Success(int status) => Expected.Plan.HasNoStatus ? "success" : $"{status}";

    private string DescribeAnswer()
    {
        RequestOutcome outcome = Trial.First;
        string own = Describe(outcome.Status, outcome.Answer, Expected.Answers);
        return outcome switch
        {
            { OtherStatus: RequestOutcome.Returned, Status: RequestOutcome.Returned } when Expected.Plan.IsStart => "Both hosts start.",
            { OtherStatus: { } other } => $"The answers are {own} and {Describe(other, outcome.OtherAnswer, Expected.OtherAnswers)}.",
            { Status: RequestOutcome.Hung } => $"There is no answer after {RequestOutcome.TimeoutSeconds} s.",
            { Status: RequestOutcome.Dropped } when Trial.Trial.Kind.ReplacesHost => "The client gets no answer.",
            { Status: RequestOutcome.Cancelled } => "The request is cancelled.",
            _ when evidence.IsDirect => outcome.Status == RequestOutcome.Returned ? "The method returns." : "The method throws.",
            _ => $"The answer is {own}.",
        };
    }

    private string DescribeOverlap(OverlapEvidence overlap)
    {
        Effect[] inSequence = [.. Expected.Orders.Select(order => Expected.Reader.Read(order.Second!))];

        // The common changes are left out. But if nothing differs, the changes themselves say what the request does.
        Effect shared = inSequence.All(Committed.Is) ? Effect.None : Committed.CommonWith(inSequence);
        string? common = inSequence.Append(Committed).Any(effect => HasOnly(effect, shared))
            ? $"\nCommon to all: {EffectText.Of(shared, Effect.None)}."
            : DescribeOmitted(shared);
        IEnumerable<string> orders = Expected.Orders.Select(order => DescribeOrder(order, shared));
        return string.Join('\n', [$"Committed: {DescribeRest(Committed, overlap.Nearest, shared)}.", .. orders]) + common;
    }

    private string DescribeOrder(TrialResult order, Effect shared)
    {
        RequestOutcome second = order.Second!;
        Effect effect = Expected.Reader.Read(second);
        string answers = order.Trial.Kind == Reference.PartnerFirst
            ? $"In the opposite order: {Describe(second.Status, second.Answer, Expected.Answers)} and {Success(order.First.Status)}"
            : $"In sequence: {Success(order.First.Status)} and {Describe(second.Status, second.Answer, Expected.OtherAnswers)}";
        string changes = effect.Is(Committed) ? "the same effect" : DescribeRest(effect, Committed, shared);
        return $"{answers}, with {(effect.IsEmpty ? "no net change" : changes)}.";
    }

    private string CompareWithUsual(Effect effect)
    {
        Effect usual = Expected.Once, shared = effect.CommonWith(usual);
        if (!effect.IsEmpty && effect.Without(usual).IsEmpty)
        {
            Effect missing = usual.Without(effect);
            string rest = missing.IsEmpty ? "Without the fault: the same" : $"Missing: {EffectText.Of(missing, effect)}";
            return $"{EffectText.Of(effect, missing)}. {rest}.";
        }

        if (HasOnly(usual, shared))
        {
            return $"the usual changes. Extra: {EffectText.Of(effect.Without(shared), usual)}.";
        }

        return $"{DescribeRest(effect, usual, shared)}. Without the fault: {DescribeRest(usual, effect, shared)}.{DescribeOmitted(shared)}";
    }
}
