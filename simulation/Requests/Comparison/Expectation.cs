using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Comparison;

/// <summary>What a request does without faults: alone, and in sequence with a partner or a second copy.</summary>
internal sealed class Expectation
{
    private readonly RequestOutcome[] _all;

    /// <param name="plan">A plan with at least one execution of the request alone.</param>
    /// <param name="partner">The index of the partner; null for a second copy.</param>
    /// <param name="omitted">Changes that are left out, besides those of the accepted tables.</param>
    public Expectation(RequestPlan plan, int? partner, params IReadOnlyList<Hint> omitted)
    {
        TrialResult[] references = [.. plan.References.Where(one => one.Trial.Partner is null || one.Trial.Partner == partner)];
        TrialResult[] sequences = Array.FindAll(references, one => one.Trial.Partner == partner && one.Second is not null);
        ILookup<bool, RequestOutcome> firsts =
            references.ToLookup(static one => one.Trial.Kind == Reference.PartnerFirst, static one => one.First);
        RequestOutcome[] alone = [.. firsts[false]], partnerAlone = [.. firsts[true]];
        IEnumerable<IEnumerable<RequestOutcome>> seconds = sequences.GroupBy(static one => one.Trial.Kind, static one => one.Second!);

        _all = [.. references.SelectMany(OutcomesOf)];
        (Plan, Alone) = (plan, alone[0]);
        Orders = [.. sequences.DistinctBy(static one => one.Trial.Kind)];
        Repeats = Array.TrueForAll(alone, one => one.Status == Alone.Status);
        Answers = new AnswerReader(alone);
        OtherAnswers = partnerAlone is [] ? Answers : new AnswerReader(partnerAlone);
        Reader = new EffectReader([.. seconds.Concat(firsts).Select(static group => group.ToArray())], IsOmitted, IsQuery ? null : Alone);
        Once = Reader.Read(Alone);

        bool IsOmitted(string subject, string? cell) =>
            omitted.Any(hint => hint.Subject == subject && hint.Cell == cell)
            || (cell is null && plan.AcceptedTables.Any(accepted => TableNames.Matches(accepted, subject)));
    }

    public RequestPlan Plan { get; }

    public RequestOutcome Alone { get; }

    public Effect Once { get; }

    /// <summary>The effect of the first of the <see cref="Orders"/>, or <see cref="Once"/> if its second request is refused.</summary>
    public Effect Twice => field ??= Orders is [var order, ..] && AcceptsSecond(order) ? Reader.Read(order.Second!) : Once;

    /// <summary>The parts of all executions without faults.</summary>
    public Effect Known => field ??= new(_all.SelectMany(outcome => Reader.Read(outcome).Parts));

    /// <summary>The sequences of two requests.</summary>
    public TrialResult[] Orders { get; }

    public EffectReader Reader { get; }

    public AnswerReader Answers { get; }

    /// <summary>The answers to the partner or the second copy.</summary>
    public AnswerReader OtherAnswers { get; }

    /// <summary>False if the answer depends on state that is not restored.</summary>
    public bool Repeats { get; }

    public bool IsQuery => Plan.IsQuery;

    public static RequestOutcome[] OutcomesOf(TrialResult trial) => trial.Second is { } second ? [trial.First, second] : [trial.First];

    public bool CanCompare(TrialResult trial) =>
        Repeats && !_all.Concat(OutcomesOf(trial)).Any(static one => one.Rows.Any(static row => row.Kind == RowChangeKind.Unknown));

    /// <summary>Whether something also happens without a fault.</summary>
    public bool Includes(Predicate<RequestOutcome> condition) => Array.Exists(_all, condition);

    public AnswerKind SecondAnswerOf(TrialResult order) =>
        (order.Trial.Kind == Reference.PartnerFirst ? Answers : OtherAnswers).KindOf(order.Second!.Status, order.Second.Answer);

    /// <summary>Another flag in an answer is no refusal if the request has changed existing data, as a toggle does.</summary>
    public bool AcceptsSecond(TrialResult order)
    {
        Effect first = Reader.Read(order.First), both = Reader.Read(order.Second!);
        bool changesData = !first.Without(both).IsEmpty || both.Without(first).Where(static part => !part.IsInsertion).HasData;
        AnswerKind answer = SecondAnswerOf(order);
        return answer < AnswerKind.OtherFlag || (answer < AnswerKind.Error && changesData);
    }

    /// <summary>Whether only background work makes these changes, so that their number may depend on the time that has passed.</summary>
    public bool IsBackground(Effect effect) => !effect.IsEmpty && effect.Parts.DistinctBy(static part => part.Subject).All(part =>
    {
        ObservedCall[] writers = [.. Alone.Calls.Where(call => call.Effect == part.Subject || TableNames.IsWritten(part.Subject, call))];
        return writers is [_, ..] && Array.TrueForAll(writers, static call => call.Owner == CallOwners.Background);
    });

    /// <summary>Whether a number grows. If a second copy writes the same number again, it is only set, as a duration is.</summary>
    public bool IsAmount(EffectPart part)
    {
        bool isRewritten = Orders is [var order] && AcceptsSecond(order) && Once.At(part).Any(Twice.Contains)
            && !Once.At(part).Any(usual => part.Growth == 2 * usual.Growth)
            && order.Second!.Calls.Any(call => TableNames.IsWritten(part.Subject, call));
        return part.Growth is not null && !isRewritten;
    }
}
