using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Requests;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Judging;

// The judge is a pure function from the executions of a request to a verdict. It works in four steps:
//
//   1. Evidence compares the trial with the executions without faults.
//   2. Each rule looks for a breach of its claim, and Ruling lets the doubts rank it. The gravest breach counts.
//   3. If the trial has waited, LaterJudge drops a breach that later work has repaired.
//   4. VerdictText gives the result a cause and its words.
//
// A trial is usually judged twice: after screening, which selects the suspects, and after the run of its own that confirms it. The first
// verdict says what that run must add, namely the wait or the retry by which a doubt can be tried.
//
// Of several breaches in one trial, the first error counts, or else the first warning.
/// <summary>Judges the trials of one request.</summary>
/// <param name="plan">A plan with <see cref="RequestPlan.References"/>.</param>
/// <param name="filledInTrial">The <see cref="Expectation.BookkeepingTables"/> that only the trial has shown.</param>
internal sealed class RequestJudge(RequestPlan plan, params string[] filledInTrial)
{
    private readonly Dictionary<int, Expectation> _pairs = [];

    /// <summary>What the request does alone, and with a second copy.</summary>
    public Expectation Expected { get; } = new(plan, partner: null, filledInTrial);

    /// <summary>Returns the gravest verdict, or null if the trial shows nothing wrong.</summary>
    /// <param name="trial">The trial.</param>
    /// <param name="testFailure">See <see cref="Evidence.TestFailure"/>.</param>
    public RequestVerdict? Judge(TrialResult trial, string? testFailure = null)
    {
        // After a repair of the application, the follow-up request may be refused, and then has no fault-free executions.
        bool lacksReference = trial.Trial.IsSwap && plan.References.All(usual => usual.Trial.Partner != trial.Trial.Partner);
        if (!trial.IsInjected || trial.IsVoid || lacksReference)
        {
            return null;
        }

        // A scheduler fills further tables when it retries a job.
        if (Bookkeeping.TablesFilledIn(trial.Outcomes()).Except(Expected.BookkeepingTables).ToArray() is [_, ..] further)
        {
            return new RequestJudge(plan, [.. filledInTrial, .. further]).Judge(trial, testFailure);
        }

        RequestJudge? judge = trial.Trial.Kind.QueuesSecondCopy ? OfBacklog() : this;
        RequestVerdict? verdict = judge?.JudgeMoment(trial, testFailure);
        return verdict is { NeedsTime: true } ? new LaterJudge(judge!, trial).Revise(verdict) : verdict;
    }

    /// <summary>Judges a trial without the time after it.</summary>
    public RequestVerdict? JudgeMoment(TrialResult trial, string? testFailure)
    {
        trial = trial with
        {
            First = WithoutStart(trial.First, trial.Trial),
            Second = trial.Second is { } second ? WithoutStart(second, trial.Trial) : null,
        };
        var evidence = new Evidence(ExpectationOf(trial.Trial.Partner), trial, testFailure);
        return RequestRules.Check(evidence) is { } ruling ? new VerdictText(evidence, ruling).ToVerdict() : null;
    }

    /// <summary>Whether the request has succeeded without repeating its failed call. Only its test can then see a wrong result.</summary>
    public bool IsIgnored(TrialResult trial)
    {
        if (trial.Trial is not { Owner: CallOwners.Request, Kind.ReplacesHost: false, State: null }
            || trial.First.Status != Expected.Alone.Status)
        {
            return false;
        }

        bool hasFailed = trial.First.Calls
            .Any(static call => call.Fault is MachineFaultKind.RequestLost or MachineFaultKind.TransientError);
        return hasFailed && CountIn(trial.First) <= CountIn(Expected.Alone);

        int CountIn(RequestOutcome outcome) =>
            outcome.Calls.Count(call => call.Owner == CallOwners.Request && CallMatching.AreSame(call.Name, trial.Trial.Call));
    }

    /// <summary>Whether an answer with a successful status may report a failure, so that a client would repeat the request.</summary>
    public bool NeedsRetry(TrialResult trial)
    {
        if (trial is not { IsInjected: true, IsVoid: false, Second: null } || !Statuses.IsSuccess(trial.First.Status))
        {
            return false;
        }

        return new Evidence(Expected, trial, testFailure: null) is { Answer: >= AnswerChange.OtherText, Fault.Missing.IsEmpty: false };
    }

    /// <summary>Returns the judge for which a sequence of two copies is one request; null if the second is refused.</summary>
    public RequestJudge? OfBacklog()
    {
        TrialResult[] both =
        [
            .. from usual in plan.References
               where usual.Trial.Partner is null
               where usual.Second?.Status == usual.First.Status
               let second = usual.Second!
               select new TrialResult(new(Reference.Once), second with { Calls = Expected.Alone.Calls, Answer = usual.First.Answer }),
        ];
        return both is [] ? null : new RequestJudge(plan with { References = both }, filledInTrial);
    }

    /// <summary>Removes the tables and calls that only a starting host changes, such as a list of nodes.</summary>
    public RequestOutcome WithoutStart(RequestOutcome outcome, RequestTrial trial)
    {
        if (!trial.StartsHost)
        {
            return outcome;
        }

        return outcome with
        {
            Rows = [.. outcome.Rows.Where(row => row.Kind == RowChangeKind.Unknown || IsUsual(row.Table)).Select(WithUsualHostIds)],
            Effects = [.. outcome.Effects.Where(call => IsUsual(call.Effect!))],
        };
    }

    /// <param name="partner">An index into <see cref="RequestPlan.Partners"/>; null for a second copy.</param>
    public Expectation ExpectationOf(int? partner)
    {
        if (partner is not { } index)
        {
            return Expected;
        }

        if (!_pairs.TryGetValue(index, out Expectation? expected))
        {
            expected = _pairs[index] = new Expectation(plan, index, filledInTrial);
        }

        return expected;
    }

    /// <summary>Whether the request changes a table, or makes a call, without a fault.</summary>
    public bool IsUsual(string subject) => Expected.Known.Has(part => part.Subject == subject)
        || Expected.Alone.Calls.Where(static call => call.Owner == CallOwners.Request).Any(call => TableNames.IsWritten(subject, call));

    // A host may generate an ID at its start, and store it with each claim. All references had the same host, so it looks constant.
    private RowChange WithUsualHostIds(RowChange row)
    {
        ColumnChange[] usualColumns = [.. plan.References.SelectMany(static one => one.First.Rows)
            .Where(usual => usual.Table == row.Table).SelectMany(static usual => usual.Columns)];
        return row with { Columns = [.. row.Columns.Select(WithUsualId)] };

        ColumnChange WithUsualId(ColumnChange column)
        {
            string?[] usual = [.. usualColumns.Where(one => one.Name == column.Name).Select(static one => one.New).Distinct()];
            bool onlyIdDiffers = usual is [var only] && Masks.Apply(Mask.Times, only) == Masks.Apply(Mask.Times, column.New);
            return onlyIdDiffers ? column with { New = usual[0] } : column;
        }
    }
}
