using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Hosting.Requests.Rules;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Requests.Judging;

/// <summary>Applies the rules to the trials of one request, and then the hints.</summary>
/// <param name="plan">A plan with <see cref="RequestPlan.References"/>.</param>
internal sealed class RequestJudge(RequestPlan plan)
{
    private readonly Dictionary<int, Expectation> _pairs = [];

    public Expectation Expected { get; } = new(plan, partner: null);

    /// <summary>Whether the request has succeeded without repeating its failed call. Only its test can then see a wrong result.</summary>
    public bool IsIgnored(TrialResult trial)
    {
        return trial.Trial is { IsBackground: false, Kind.ReplacesHost: false }
            && trial.First.Calls.Any(static call => call.Fault is MachineFaultKind.RequestLost or MachineFaultKind.TransientError)
            && trial.First.Status == Expected.Alone.Status
            && Count(trial.First) <= Count(Expected.Alone);

        int Count(RequestOutcome outcome) => outcome.Calls.Count(call => call.Owner == CallOwners.Request && call.Name == trial.Trial.Call);
    }

    /// <summary>Whether an answer with a successful status may report a failure, so that a client would repeat the request.</summary>
    public bool NeedsRetry(TrialResult trial) =>
        trial is { HasStruck: true, Second: null }
        && Statuses.IsSuccess(trial.First.Status)
        && new Evidence(Expected, trial, testFailure: null) is { Answer: >= AnswerKind.OtherText, Fault.Missing.IsEmpty: false };

    /// <summary>Returns the most serious verdict, or null if the trial shows nothing wrong.</summary>
    /// <param name="trial">The trial.</param>
    /// <param name="testFailure">See <see cref="Evidence.TestFailure"/>.</param>
    public RequestVerdict? Judge(TrialResult trial, string? testFailure = null)
    {
        if (!trial.HasStruck)
        {
            return null;
        }

        if (trial.Trial.Kind.QueuesSecondCopy)
        {
            return OfBacklog()?.Judge(trial with { Trial = new(new RestartTrial()) { IsBackground = true } });
        }

        RequestVerdict? verdict = JudgeMoment(trial, testFailure);
        return verdict is { NeedsTime: true } ? new LaterJudge(this, trial).Revise(verdict) : verdict;
    }

    /// <summary>Returns the judge for which a sequence of two copies is one request; null if the second is refused.</summary>
    public RequestJudge? OfBacklog()
    {
        TrialResult[] both =
        [
            .. from usual in plan.References
               where usual is { Trial.Partner: null, Second: not null } && usual.Second.Status == usual.First.Status
               let second = usual.Second!
               select new TrialResult(new(Reference.Once), second with { Calls = Expected.Alone.Calls, Answer = usual.First.Answer }),
        ];
        return both is [] ? null : new RequestJudge(plan with { References = both });
    }

    /// <summary>Removes the tables and calls that only a starting host changes, such as a list of nodes.</summary>
    public RequestOutcome WithoutStart(RequestOutcome outcome, RequestTrial trial) => !trial.Kind.StartsHost ? outcome : outcome with
    {
        Rows = [.. outcome.Rows.Where(row => row.Kind == RowChangeKind.Unknown || IsUsual(row.Table)).Select(WithUsualIds)],
        Effects = [.. outcome.Effects.Where(call => IsUsual(call.Effect!))],
    };

    public Expectation ExpectationOf(int? partner) =>
        partner is not { } index ? Expected : _pairs.GetValueOrDefault(index) ?? (_pairs[index] = new Expectation(plan, index));

    /// <summary>Judges a trial without the time after it.</summary>
    public RequestVerdict? JudgeMoment(TrialResult trial, string? testFailure)
    {
        trial = trial with
        {
            First = WithoutStart(trial.First, trial.Trial),
            Second = trial.Second is { } second ? WithoutStart(second, trial.Trial) : null,
        };
        var evidence = new Evidence(ExpectationOf(trial.Trial.Partner), trial, testFailure);
        (RequestRule rule, Judgement judgement) = RequestRules.Check(evidence);
        if (judgement.IsError && FindExcuse(evidence, rule) is [_, ..] hints)
        {
            // Without a version of its format, a table may look like a log. That is one warning for all routes.
            string? table = CheckWithout(evidence, hints).DoubtfulTable;
            bool isLog = Array.TrueForAll(hints, hint => hint.Subject == table);
            judgement = judgement.Because(isLog ? [Hints.ForLog(table!)] : hints);
        }

        // Work that has been resumed counts its attempts.
        if (trial.Trial.IsBackground && judgement is { IsError: false, Difference.IsEmpty: false }
            && Hints.For(evidence).Where(static hint => hint.Cell is not null).ToArray() is [_, ..] counters
            && CheckWithout(evidence, counters).IsSound)
        {
            judgement = judgement with { IsMinor = true };
        }

        return judgement.IsSound ? null : new VerdictText(evidence).Explain(rule, judgement);
    }

    /// <summary>Whether the request changes a table, or makes a call, without a fault.</summary>
    public bool IsUsual(string subject) => Expected.Known.Has(part => part.Subject == subject)
        || Expected.Alone.Calls.Any(call => call.Owner == CallOwners.Request && TableNames.IsWritten(subject, call));

    // Each host may have its own ID, which it stores with a claim.
    private RowChange WithUsualIds(RowChange row) => row with
    {
        Columns =
        [
            .. from column in row.Columns
               let usual = plan.References.SelectMany(static one => one.First.Rows).Where(one => one.Table == row.Table)
                   .SelectMany(static one => one.Columns).Where(one => one.Name == column.Name).Select(static one => one.New).Distinct()
               select usual.ToArray() is [var only] && Masks.Apply(Mask.Times, only) == Masks.Apply(Mask.Times, column.New)
                   ? column with { New = only } : column,
        ],
    };

    /// <summary>Returns the fewest hints without whose changes there is no error; none if the error remains.</summary>
    private Hint[] FindExcuse(Evidence evidence, RequestRule rule)
    {
        Hint[] needed = [.. Hints.For(evidence), .. Lookups.In(evidence.Expected)];
        if (needed is [] || IsErrorWithout(needed))
        {
            return rule is NoRecovery ? Hints.ForRetry(evidence) : [];
        }

        foreach (Hint hint in needed)
        {
            Hint[] fewer = Array.FindAll(needed, other => other != hint);
            needed = IsErrorWithout(fewer) ? needed : fewer;
        }

        return needed;

        bool IsErrorWithout(Hint[] hints) => CheckWithout(evidence, hints).IsError;
    }

    private Judgement CheckWithout(Evidence evidence, Hint[] hints)
    {
        var expected = new Expectation(plan, evidence.Trial.Trial.Partner, hints);
        return RequestRules.Check(new Evidence(expected, evidence.Trial, evidence.TestFailure)).Judgement;
    }
}
