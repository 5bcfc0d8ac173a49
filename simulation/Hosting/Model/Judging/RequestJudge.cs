using SimGraph.Hosting.Model.Requests;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Model.Judging;

/// <summary>Judges the trials of one request by comparing them with its executions without faults.</summary>
/// <param name="route">See <see cref="ObservedRequest.Route"/>.</param>
/// <param name="references">See <see cref="RequestReport.References"/>.</param>
/// <param name="isDirect">See <see cref="ObservedRequest.IsDirect"/>.</param>
/// <param name="partners">See <see cref="RequestPlan.Partners"/>.</param>
/// <param name="acceptedTables">The tables that are not compared.</param>
internal sealed class RequestJudge(
    string route, IReadOnlyList<TrialResult> references, bool isDirect, IReadOnlyList<RequestMessage> partners,
    IEnumerable<string>? acceptedTables = null)
{
    /// <summary>Says what cannot be judged.</summary>
    public string? Note => Own switch
    {
        { Repeats: false } => $"The effects of {route} are not compared, because its answer depends on more than the rows.",
        { Reader.Unsteady: [_, ..] names } => $"Not compared for {route}, because they vary without a fault: {string.Join(", ", names)}.",
        _ => null,
    };

    private Expectation? Own => field ??= Expect(partner: null);

    /// <summary>Whether the request has succeeded without repeating its failed call. Only its test can then see a wrong result.</summary>
    public bool IsIgnored(TrialResult trial)
    {
        return trial is { HasStruck: true, Trial.IsBackground: false }
            && trial.Trial.Fault is MachineFaultKind.RequestLost or MachineFaultKind.TransientError
            && Own?.Alone is { } usual && trial.First.Status == usual.Status && Count(trial.First) <= Count(usual);

        int Count(RequestOutcome outcome) => outcome.Calls.Count(call => call.Owner == CallOwners.Request && call.Name == trial.Trial.Call);
    }

    /// <summary>Returns the most serious verdict, or null if the trial shows nothing wrong.</summary>
    /// <param name="trial">The trial.</param>
    /// <param name="testFailure">The message of a test that has received the trial's answer, and that passes without the fault.</param>
    public RequestVerdict? Judge(TrialResult trial, string? testFailure = null)
    {
        int? partner = trial.Trial.Partner;
        if (!trial.HasStruck || (partner is null ? Own : Expect(partner)) is not { } expected)
        {
            return null;
        }

        RequestError[] errors = [.. Expectation.OutcomesOf(trial).SelectMany(static outcome => outcome.Errors)];
        RequestError? unrelated = Array.Find(
            errors, error => error.IsUnrelated && !expected.Includes(usual => usual.Errors.Any(one => one.Signature == error.Signature)));
        RequestVerdict? verdict = JudgeProgress(expected, trial) ?? JudgeEffect(expected, trial, testFailure);
        if (verdict is not { IsError: true } && unrelated is not null)
        {
            verdict = RequestVerdict.Error(RequestRule.UnrelatedException);
        }

        RequestError? exception = verdict?.Rule switch
        {
            RequestRule.UnrelatedException => unrelated,
            RequestRule.HostStops or RequestRule.OverlapStatus => errors.LastOrDefault(),
            RequestRule.NoRecovery when trial.Second!.Errors is [var first, ..] => first,
            _ => null,
        };
        string other = partners.ElementAtOrDefault(partner ?? -1)?.Route ?? route;
        return verdict is null ? null : new VerdictText(expected, trial, other, isDirect).Explain(verdict, exception, testFailure);
    }

    private static RequestVerdict? JudgeProgress(Expectation expected, TrialResult trial)
    {
        if (expected.Includes(static usual => usual.HasHostStopped || usual.Status == RequestOutcome.Hung))
        {
            return null;
        }

        return trial switch
        {
            { First.HasHostStopped: true } or { Second.HasHostStopped: true } => RequestVerdict.Error(RequestRule.HostStops),
            { First.Status: RequestOutcome.Hung } or { First.OtherStatus: RequestOutcome.Hung } => RequestVerdict.Error(RequestRule.Hang),
            { Second.Status: RequestOutcome.Hung } => RequestVerdict.Error(RequestRule.NoRecovery),
            _ => null,
        };
    }

    private RequestVerdict? JudgeEffect(Expectation expected, TrialResult trial, string? testFailure)
    {
        if (!expected.CanCompare(trial))
        {
            return null;
        }

        return trial.Trial.Kind == TrialKind.Overlap
            ? new OverlapRules(expected, trial).Judge() : new FaultRules(expected, trial, isDirect).Judge(testFailure);
    }

    private Expectation? Expect(int? partner) => !references.Any(static one => one.Trial.Partner is null) ? null
        : new(route, [.. references.Where(one => (one.Trial.Partner ?? partner) == partner)], partner, acceptedTables ?? []);
}
