using System.Text.Json.Serialization;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search.Jobs;

/// <summary>What one run does with the requests of its tests. Each type of job has its own type of <see cref="JobReport"/>.</summary>
[JsonConverter(typeof(SearchJobJson))]
internal abstract record SearchJob;

/// <summary>Lists the requests of the tests, and disturbs none.</summary>
internal sealed record ObserveJob : SearchJob;

/// <summary>Holds a request back, and sends copies of it. Except in a batch, the request belongs to the run's last test.</summary>
internal abstract record RequestJob(RequestPlan Plan) : SearchJob;

/// <summary>Executes the references and many trials of a request, and ends without the rest of its test.</summary>
internal sealed record ScreenJob(RequestPlan Plan) : RequestJob(Plan)
{
    /// <summary>The trials of this pass and of earlier ones are executed.</summary>
    public Pass Pass { get; init; } = Pass.Last;

    /// <summary>The trials that other runs have had.</summary>
    public IReadOnlyList<RequestTrial> Skipped { get; init; } = [];

    /// <summary>The trials that an earlier screening has derived from its results, and has not reached.</summary>
    public IReadOnlyList<RequestTrial> Derived { get; init; } = [];

    /// <summary>The earlier trials that have shown a confirmed error. See <see cref="PlannedTrial.PassAfter"/>.</summary>
    public IReadOnlyList<RequestTrial> Failed { get; init; } = [];

    /// <summary>Whether a suspected error postpones its repetitions before it is confirmed.</summary>
    public bool TrustsSuspects { get; init; } = true;

    /// <summary>Null unless this is the first screening after a batch.</summary>
    public BatchResult? Batch { get; init; }

    /// <summary>See <see cref="TrialSelection.Earlier"/>.</summary>
    public IReadOnlyList<EarlierTrial> Earlier { get; init; } = [];

    /// <summary>The survey of another screening, which may have had the same host.</summary>
    public HostSurvey? Survey { get; init; }

    /// <summary>The steps of its trials after which it leaves the others to the next run; null for no limit.</summary>
    public long? StepBudget { get; init; }
}

/// <summary>Screens several requests as they arrive, and lets the tests continue after each. So all share one set-up.</summary>
internal sealed record BatchJob(IReadOnlyList<(string Test, ScreenJob Job)> Items) : RequestJob(Items[0].Job.Plan);

/// <summary>Executes a single trial, on a host that no other has touched. Only this job can show a finding.</summary>
internal sealed record ConfirmJob(RequestPlan Plan, RequestTrial Trial) : RequestJob(Plan)
{
    /// <summary>Whether the client repeats the request even after a successful status, because the body may report a failure.</summary>
    public bool Retries { get; init; }

    /// <summary>Whether an hour passes after the trial. See <see cref="TrialResult.Later"/>.</summary>
    public bool Waits { get; init; }

    /// <summary>See <see cref="TrialResult.ReadPeriod"/>.</summary>
    public TimeSpan ReadPeriod { get; init; }

    /// <summary>The second request of its trial; null if that is a copy, or if there is none.</summary>
    public RequestMessage? Partner => Plan.Partners.ElementAtOrDefault(Trial.Partner ?? -1);

    /// <summary>Returns the job for a trial of a screened request, with only the references that its verdict needs.</summary>
    public static ConfirmJob Of(RequestTrial trial, RequestPlan screened) => new(
        screened with
        {
            Partners = (trial.Partner ?? trial.State?.Partner) is null ? [] : screened.Partners,
            References = [.. screened.References.Where(one => one.Trial.Partner is null || one.Trial.Partner == trial.Partner)],
        },
        trial);

    /// <summary>Returns null unless the trial has broken a rule.</summary>
    /// <param name="report">The report of its run.</param>
    /// <param name="testFailure">The message with which the test has failed in that run, if it has.</param>
    public RequestFinding? Judge(ConfirmReport report, string? testFailure)
    {
        if (report.Result is not { } result || Plan.References is [])
        {
            return null;
        }

        RequestVerdict? verdict = new RequestJudge(Plan).Judge(result, report.IsJudgedByTest ? testFailure : null);
        return verdict is null ? null : new RequestFinding(Plan, result, verdict) { Urls = report.Urls };
    }
}
