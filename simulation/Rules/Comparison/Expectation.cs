using SimGraph.Rules.Calls;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Comparison;

// SimGraph has no specification of an application, so the application is its own reference. Screening executes each request several times
// without a fault, and restores the rows in between: alone, twice in a row, and in both orders with each partner. What differs between
// equal executions is generated, such as a key, and is not compared. What remains is the effect that a trial should have too.
/// <summary>What a request does without faults: alone, and in sequence with a partner or a second copy.</summary>
internal sealed class Expectation
{
    private readonly RequestOutcome[] _all;

    /// <param name="plan">A plan with at least one execution of the request alone.</param>
    /// <param name="partner">The index of the partner; null for a second copy.</param>
    /// <param name="filledInTrial">The <see cref="BookkeepingTables"/> that only a trial has shown.</param>
    public Expectation(RequestPlan plan, int? partner, params string[] filledInTrial)
    {
        // Executions with other partners play no part. Each fault-free execution begins with one request, and may add a second. A follow-up
        // request has new keys in each execution, so only its own executions show which of its values are generated.
        int? ofRequest = plan.RoleOf(partner) == PartnerRole.Successor ? partner : null;
        TrialResult[] references =
            [.. plan.References.Where(one =>
                one.Trial.Kind is Reference && (one.Trial.Partner == ofRequest || one.Trial.Partner == partner))];
        Backlog = plan.References.FirstOrDefault(one => one.Trial.Kind is BacklogDelayTrial && one.Trial.Partner == partner);
        TrialResult[] sequences = [.. references.Where(one => one.Trial.Partner == partner).Where(static one => one.Second is not null)];
        ILookup<bool, RequestOutcome> firsts = references.ToLookup(IsPartnerFirst, static one => one.First);
        RequestOutcome[] alone = [.. firsts[false]], partnerAlone = [.. firsts[true]];
        IEnumerable<IEnumerable<RequestOutcome>> seconds = sequences.GroupBy(IsPartnerFirst, static one => one.Second!);
        _all = [.. references.SelectMany(static one => one.Outcomes())];
        BookkeepingTables = [.. Bookkeeping.TablesFilledIn(_all), .. filledInTrial];
        (Plan, Alone) = (plan, alone[0]);
        Orders = [.. sequences.DistinctBy(IsPartnerFirst)];
        Repeats = Array.TrueForAll(alone, one => one.Status == Alone.Status);
        Answers = new AnswerReader(alone);
        OtherAnswers = partnerAlone is [] ? Answers : new AnswerReader(partnerAlone);

        // The reader learns what is generated from groups of executions that have sent the same requests.
        RequestOutcome[][] groups = [.. seconds.Concat(firsts).Select(static group => group.ToArray())];
        Reader = new EffectReader(groups, IsOmitted, IsQuery ? null : Alone, IsQuery ? null : KeysOf(references, partnerAlone));
        Once = Reader.Read(Alone);

        bool IsOmitted(string table) => plan.AcceptedTables.Any(accepted => TableNames.Matches(accepted, table))
            || BookkeepingTables.Any(name => TableNames.IsFullNameOf(name, table));
    }

    public RequestPlan Plan { get; }

    /// <summary>The tables that are not compared, because <see cref="Bookkeeping"/> inserts into them.</summary>
    public string[] BookkeepingTables { get; }

    /// <summary>The first execution of the request alone.</summary>
    public RequestOutcome Alone { get; }

    /// <summary>The effect of <see cref="Alone"/>.</summary>
    public Effect Once { get; }

    /// <summary>The effect of the first of the <see cref="Orders"/>, or <see cref="Once"/> if its second request is refused.</summary>
    public Effect Twice => field ??= Orders is [var order, ..] && AcceptsSecond(order) ? Reader.Read(order.Second!) : Once;

    /// <summary>The changes of all executions without faults.</summary>
    public Effect Known => field ??= new(_all.SelectMany(outcome => Reader.Read(outcome).Parts));

    /// <summary>The sequences of two requests: one for a second copy, and two for a partner.</summary>
    public TrialResult[] Orders { get; }

    /// <summary>The execution in which both requests precede their worker; null without a worker.</summary>
    public TrialResult? Backlog { get; }

    /// <summary>Whether the worker does the same for two waiting jobs as for two in sequence, and so does not combine them.</summary>
    public bool KeepsJobsApart => Backlog is not null && Reader.Read(Backlog.First).Is(Twice);

    public EffectReader Reader { get; }

    public AnswerReader Answers { get; }

    /// <summary>The answers to the partner or the second copy.</summary>
    public AnswerReader OtherAnswers { get; }

    /// <summary>False if the status depends on state that is not restored, such as a rate limit in memory.</summary>
    public bool Repeats { get; }

    public bool IsQuery => Plan.IsQuery;

    public static bool IsPartnerFirst(TrialResult order) => order.Trial.Kind == Reference.PartnerFirst;

    public bool CanCompare(TrialResult trial) => Repeats && !_all.Concat(trial.Outcomes()).Any(static outcome => outcome.HasUnknownRows);

    /// <summary>Whether something also happens without a fault.</summary>
    public bool Includes(Predicate<RequestOutcome> condition) => Array.Exists(_all, condition);

    public AnswerChange SecondAnswerOf(TrialResult order) =>
        (IsPartnerFirst(order) ? Answers : OtherAnswers).KindOf(order.Second!.Status, order.Second.Answer);

    /// <summary>Whether the second request of a sequence succeeds.</summary>
    public bool AcceptsSecond(TrialResult order)
    {
        AnswerChange answer = SecondAnswerOf(order);
        if (answer == AnswerChange.Error)
        {
            return false;
        }

        if (answer < AnswerChange.OtherFlag)
        {
            return true;
        }

        // {"ok": false} is a refusal, but {"liked": false} is the answer of a toggle. Only the toggle changes existing data again.
        Effect first = Reader.Read(order.First), both = Reader.Read(order.Second!);
        return !first.Without(both).IsEmpty || both.Without(first).Where(static part => !part.IsInsertion).HasData;
    }

    /// <summary>Whether only background work makes these changes, so that their number may depend on the time that has passed.</summary>
    public bool IsBackground(Effect effect) => effect.HasOnly(part =>
    {
        ObservedCall[] writers = [.. Alone.Calls.Where(part.MayBeMadeBy)];
        return writers is not [] && Array.TrueForAll(writers, static call => call.Owner == CallOwners.Background);
    });

    /// <summary>Whether a number accumulates, as a balance does. A duration does not: a second copy writes the same number again.</summary>
    public bool IsAmount(EffectPart part)
    {
        if (part.Growth is null)
        {
            return false;
        }

        if (Orders is not [var order] || !AcceptsSecond(order) || Once.At(part).Any(usual => part.Growth == 2 * usual.Growth))
        {
            return true;
        }

        bool isWrittenAgain = order.Second!.Calls.Any(part.MayBeMadeBy);
        bool keepsItsValue = Once.At(part).Any(Twice.Contains);
        return !(isWrittenAgain && keepsItsValue);
    }

    /// <summary>Whether a request that is refused changes a table too, as it does with a log of attempts or a rate limit.</summary>
    public bool IsWrittenByRefusals(string table) => Orders.Where(order => !AcceptsSecond(order))
        .Any(order => Reader.Read(order.Second!).Without(Reader.Read(order.First)).Has(part => part.Subject == table));

    /// <summary>Whether a change raises a number by one beside another change of its row, as a version does.</summary>
    public bool MayBeVersion(EffectPart change) => Once.At(change).Where(static usual => usual.Growth == 1).Any(counter =>
        Once.Where(static other => !other.IsTimestamp).Has(other => other != counter && ReferenceEquals(other.Row, counter.Row)));

    /// <summary>
    /// Returns the calls that a repetition sends to other services again, although it finds all rows as it would leave them. For example,
    /// each <c>PUT /jobs/7/done</c> starts the next job. Calls with a repeated key count once, and so are not among them.
    /// </summary>
    /// <param name="both">The effect of a complete request and of its repetition.</param>
    public Effect CallsSentAgainIn(Effect both)
    {
        if (Once.Rows.IsEmpty || !StateOf(both).Is(StateOf(Once)))
        {
            return Effect.None;
        }

        return both.DuplicatesOf(Once).Where(static part => !part.IsMessage).Where(static part =>
            part.Call is { Protocol.Role: ServerRole.Service, IsIdempotent: false, Owner: not CallOwners.Background });

        Effect StateOf(Effect effect) => effect.Rows.Where(part => !MayBeVersion(part)).WithoutTimestamps();
    }

    /// <summary>
    /// Whether the answers of a server show that each such call does something new: it says so by its status, or it returns another
    /// receipt each time. An update of a search index, in contrast, is answered with the same 200 again and again.
    /// </summary>
    public bool StartsNewWork(EffectPart call)
    {
        ObservedCall[] usual = [.. Known.At(call).Select(static part => part.Call!)];
        return usual.Any(static one => one.Creates) || usual.DistinctBy(static one => one.Result).Skip(1).Any();
    }

    // Only a repeated request shows whether it changes a key again. So executions without a repetition are used only if there are no
    // others.
    private ComparedKeys KeysOf(TrialResult[] references, RequestOutcome[] partnerAlone)
    {
        (RequestOutcome, RequestOutcome?)[] copies =
            [.. from one in references where one is { Trial.Partner: null, Second: not null } select (one.First, one.Second)];
        return new([.. copies.DefaultIfEmpty((Alone, null)), .. partnerAlone.Select(static one => (one, (RequestOutcome?)null))]);
    }
}
