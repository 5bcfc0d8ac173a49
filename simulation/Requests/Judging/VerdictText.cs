using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Rules;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Simulation.Viewer.Suites;

namespace SimGraph.Hosting.Requests.Judging;

/// <summary>Gives a judgement its cause, title and explanation.</summary>
internal sealed class VerdictText(Evidence evidence)
{
    private Expectation Expected => evidence.Expected;

    private TrialResult Trial => evidence.Trial;

    private Effect Committed => evidence.Committed;

    private string Route => Expected.Plan.Route;

    private string OtherRoute => Trial.Trial.Partner is { } index ? Expected.Plan.Partners[index].Route : Route;

    public RequestVerdict Explain(RequestRule rule, Judgement judgement)
    {
        bool blamesOther = rule is UnhandledConflict && Statuses.IsServerError(Trial.First.OtherStatus ?? 0);
        (string subject, string other) = blamesOther ? (OtherRoute, Route) : (Route, OtherRoute);
        if (evidence.IsBackground)
        {
            subject = rule is HostStops or UnrelatedException ? "Background work" : $"{Route}, with its background work,";
        }

        string?[] lines =
        [
            Trial.First.HasHostStopped ? "The host has stopped, so it serves no further request."
                : judgement.Observation ?? DescribeOutcome(),
            rule.ShowsRetry ? DescribeRetry() : null,
            rule is LostWrite or LostWork or StuckWork or VolatileWork ? DescribeLaterWork(judgement) : null,
            rule is IgnoredFailure ? $"Then the test fails: {evidence.TestFailure}" : judgement.Exception?.Text,
            judgement.Condition is { } condition ? $"This is sound if {condition}." : null,
        ];
        string family = rule.FamilyOf(evidence);
        string ownCause = $"{family} {Place()}";
        string[] tables = judgement.Difference.Tables;
        string[] others = judgement.IsError || tables is [] ? [] : [ownCause, RequestVerdict.CauseOf(tables)];

        // Several workers may share the file that makes their calls.
        string? worker = evidence is { IsBackground: true, Struck: { Worker: { } outer } call }
            && !outer.Contains(Path.GetFileNameWithoutExtension(call.File ?? outer), StringComparison.Ordinal) ? $" of {outer}" : null;
        return new RequestVerdict(rule, judgement.IsError)
        {
            Name = family,
            Cause = judgement.SharedCause ?? ownCause + worker,
            Site = judgement.SharedCause is null ? SiteOf(rule) : null,
            WiderCause = judgement.WiderCause,
            MayRise = Trial is { Trial.Kind: CrashTrial, Later: [], Second: { } retry } && !Statuses.IsSuccess(retry.Status),
            NeedsTime = !evidence.IsDirect
                && (!judgement.Difference.IsEmpty || (rule is NoRecovery && (!judgement.IsError || Trial.HasWaited))),
            OtherCauses = worker is null || judgement.SharedCause is not null ? others : [.. others.Union([ownCause])],
            Title = $"{judgement.Subject ?? subject} {rule.Predicate} if {Trial.Trial.Kind.Condition(evidence.Struck, Trial.Trial.Partner is null ? null : other)}",
            Explanation = string.Join('\n', lines.OfType<string>()),
            Rows = CompareRows(rule, judgement),
            IncompleteTables = Expected.CanCompare(Trial) ? Expected.Once.Without(Committed).Tables : [],
            IsMinor = judgement.IsMinor,
            Tables = tables,
            DoubtfulTable = judgement.DoubtfulTable,
        };
    }

    private string Describe(int status, AnswerContent answer, AnswerReader usual) => status switch
    {
        RequestOutcome.Hung => "none",
        _ when Statuses.IsSuccess(status) => $"{Success(status)}{usual.Describe(answer)}",
        _ => Expected.Plan.IsHandler ? $"{answer.Body}" : $"{status}",
    };

    private string Success(int status) => Expected.Plan.IsHandler ? "success" : $"{status}";

    private string Place()
    {
        // One worker serves many routes, and has several calls.
        if (evidence.IsBackground)
        {
            return evidence.Struck?.File is { } file ? $"background work in {file}" : "background work";
        }

        return string.Join(" and ", new SortedSet<string>(StringComparer.Ordinal) { Route, OtherRoute });
    }

    private string DescribeAnswer()
    {
        RequestOutcome outcome = Trial.First;
        string own = Describe(outcome.Status, outcome.Answer, Expected.Answers);
        return outcome switch
        {
            { OtherStatus: { } other } => $"The answers are {own} and {Describe(other, outcome.OtherAnswer, Expected.OtherAnswers)}.",
            { Status: RequestOutcome.Hung } => $"There is no answer after {RequestOutcome.PatienceSeconds} s.",
            { Status: RequestOutcome.Dropped } when Trial.Trial.Kind.ReplacesHost => "The client gets no answer.",
            { Status: RequestOutcome.Cancelled } => "The request is cancelled.",
            _ when evidence.IsDirect => outcome.Status == RequestOutcome.Returned ? "The method returns." : "The method throws.",
            _ => $"The answer is {own}.",
        };
    }

    private string DescribeOutcome()
    {
        string answer = DescribeAnswer();
        if (!Expected.CanCompare(Trial) || (Committed.IsEmpty && Expected.Once.IsEmpty))
        {
            return answer;
        }

        if (evidence.Overlap is { } overlap)
        {
            Effect[] inSequence = [.. Expected.Orders.Select(order => Expected.Reader.Read(order.Second!))];
            Effect shared = OmissibleBeside(inSequence);
            string? common = inSequence.Append(Committed).Any(effect => HasOnly(effect, shared))
                ? $"\nCommon to all: {EffectText.Of(shared, Effect.None)}."
                : DescribeOmitted(shared);
            string committed = DescribeRest(Committed, overlap.Nearest, shared);
            IEnumerable<string> orders = Expected.Orders.Select(order => DescribeOrder(order, shared));
            return string.Join('\n', [$"{answer} Committed: {committed}.", .. orders]) + common;
        }

        return $"{answer} Committed: {CompareWithUsual(Committed)}";
    }

    // If nothing differs, the changes themselves say what the request does.
    private Effect OmissibleBeside(Effect[] others) => others.All(Committed.Is) ? Effect.None : Committed.CommonWith(others);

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

    private static bool HasOnly(Effect effect, Effect shared) => !shared.IsEmpty && effect.Is(shared);

    private static string DescribeRest(Effect effect, Effect other, Effect shared) =>
        HasOnly(effect, shared) ? "only the common changes" : EffectText.Of(effect.Without(shared), other.Without(shared));

    private static string? DescribeOmitted(Effect shared) => shared.Parts.Count switch
    {
        0 => null,
        1 => " 1 other change is the same.",
        var count => $" {count} other changes are the same.",
    };

    private RowTable? CompareRows(RequestRule rule, Judgement judgement)
    {
        const int RowsMax = 30;
        if (judgement.Difference.IsEmpty || !Expected.CanCompare(Trial))
        {
            return null;
        }

        Effect expected = evidence.Overlap?.Nearest ?? Expected.Once;
        bool showsRetry = rule.ShowsRetry && Trial.Second is not null && (Committed.IsEmpty || Committed.Is(expected));
        Effect actual = showsRetry ? Expected.Reader.Read(Trial.Second!) : Committed;
        Effect shared = actual.CommonWith(expected);
        (actual, expected) = (actual.Without(shared), expected.Without(shared));
        EffectPart[] places = [.. actual.Plus(expected).Parts.DistinctBy(static part => part.Place)];
        return places is [] ? null : new RowTable(
            showsRetry ? "Committed, with the retry" : "Committed", evidence.Overlap is null ? "Without the fault" : "Without the overlap",
            [.. places.Take(RowsMax).Select(place => EffectText.RowOf(place, actual, expected))], Math.Max(0, places.Length - RowsMax));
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

    private string? DescribeLaterWork(Judgement judgement)
    {
        ObservedCall? write = LaterWork.WritesOf(Expected.Alone).DistinctBy(static call => call.Name)
            .LastOrDefault(call =>
                judgement.Difference.Has(part => part.Subject == call.Effect || TableNames.IsWritten(part.Subject, call)));
        return !Trial.HasWaited || write?.Worker is null || Expected.Once.Without(Committed).IsEmpty ? null
            : $"It is still missing after an hour. Without the fault, {write.Worker} completes it ({write.OuterSource ?? write.Source}).";
    }

    // The routes of one shared method, such as that of a base class, make the same two calls.
    private string? SiteOf(RequestRule rule)
    {
        if (rule is DuplicateCall && evidence is { IsBackground: true, Struck.Worker: { } worker })
        {
            return $"{rule.Name} {worker}";
        }

        ObservedCall? previous = Trial.First.Calls.TakeWhile(static call => call.Fault is null)
            .LastOrDefault(static call => call.Owner == CallOwners.Request);
        return evidence is { IsBackground: false, Trial.Trial.Partner: null, Struck: { OuterSource: not null } struck }
            && previous?.OuterSource is not null && TableNames.WrittenBy(struck).Any()
            ? $"{rule.Name} {struck.Name} {struck.Source} {struck.OuterSource} {previous.Source} {previous.OuterSource}" : null;
    }

    private string? DescribeRetry()
    {
        if (Trial.Second is not { } retry)
        {
            return null;
        }

        Effect both = Expected.Reader.Read(retry);
        string answer = $"A retry gets {Describe(retry.Status, retry.Answer, Expected.Answers)}";
        return retry switch
        {
            { Status: RequestOutcome.Hung } => $"A retry without a fault has no answer after {RequestOutcome.PatienceSeconds} s.",
            _ when both.Is(Committed) => $"{answer}, and changes nothing.",
            _ when both.Is(Expected.Once) => $"{answer}, and completes it.",
            _ => $"{answer}. Committed by both: {CompareWithUsual(both)}",
        };
    }
}
