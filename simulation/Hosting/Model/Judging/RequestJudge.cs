using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Effects;
using SimGraph.Hosting.Model.Judging.Rules;
using SimGraph.Hosting.Model.Requests;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Model.Judging;

/// <summary>Applies the rules to the trials of one request, and then the hints.</summary>
/// <param name="plan">A plan with <see cref="RequestPlan.References"/>.</param>
internal sealed class RequestJudge(RequestPlan plan)
{
    private readonly Dictionary<int, Expectation> _pairs = [];

    public Expectation Expected { get; } = new(plan, partner: null);

    /// <summary>Whether the request has succeeded without repeating its failed call. Only its test can then see a wrong result.</summary>
    public bool IsIgnored(TrialResult trial)
    {
        return trial is { Trial.IsBackground: false }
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

        var evidence = new Evidence(ExpectationOf(trial.Trial.Partner), trial, testFailure);
        (RequestRule rule, Judgement judgement) = RequestRules.Check(evidence);
        if (judgement.IsError && FindExcuse(evidence, rule) is [_, ..] hints)
        {
            judgement = judgement.Because(hints);
        }

        return judgement.IsSound ? null : new VerdictText(evidence).Explain(rule, judgement);
    }

    public Expectation ExpectationOf(int? partner) =>
        partner is not { } index ? Expected : _pairs.GetValueOrDefault(index) ?? (_pairs[index] = new Expectation(plan, index));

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

        bool IsErrorWithout(Hint[] hints)
        {
            var expected = new Expectation(plan, evidence.Trial.Trial.Partner, hints);
            return RequestRules.Check(new Evidence(expected, evidence.Trial, evidence.TestFailure)).Judgement.IsError;
        }
    }
}
