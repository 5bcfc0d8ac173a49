using System.Text.Json.Serialization;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Routes;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>
/// What a run does with the requests of its tests. Without a target, it only lists them. With a target and no trial, it screens: it tries
/// every fault on copies of the request, and ends without the rest of the test. With both, it tries only that fault.
/// </summary>
internal sealed record RequestPlan
{
    /// <summary>The <see cref="ObservedRequest.Number"/> of a request of the run's last test.</summary>
    public int? Target { get; init; }

    /// <summary>See <see cref="ObservedRequest.IsDirect"/>.</summary>
    public bool IsDirect { get; init; }

    /// <summary>See <see cref="ObservedRequest.IsHandler"/>. With <see cref="IsDirect"/>, it runs only in the test's own scope.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsHandler { get; init; }

    /// <summary>False in the recordings that count handlers among the direct requests.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SeesHandlers { get; init; }

    public RequestTrial? Trial { get; init; }

    /// <summary>The state from which the references and the trials begin; null for the one that the test has left.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public TrialState? State { get; init; }

    /// <summary>The trials that an earlier screening has derived from its results, and has not reached.</summary>
    [JsonIgnore]
    public IReadOnlyList<RequestTrial> Derived { get; init; } = [];

    /// <summary>The trials that screening omits, because other runs have had them.</summary>
    public IReadOnlyList<RequestTrial> Skipped { get; init; } = [];

    /// <summary>Other requests, of any test. Screening overlaps the target with those that touch its rows.</summary>
    public IReadOnlyList<RequestMessage> Partners { get; init; } = [];

    /// <summary>See <see cref="RequestReport.Settling"/>. With zero, the run measures it.</summary>
    public TimeSpan Settling { get; init; }

    /// <summary>The survey of another screening, which may have had the same host.</summary>
    [JsonIgnore]
    public HostSurvey? Survey { get; init; }

    /// <summary>The executions without faults that the trial is compared with. They do not change the run.</summary>
    [JsonIgnore] // They contain whole rows with their secrets, so a replay executes them again.
    public IReadOnlyList<TrialResult> References { get; init; } = [];

    /// <summary>Whether screening ends after its references.</summary>
    [JsonIgnore]
    public bool OmitsTrials { get; init; }

    /// <summary>Whether screening continues a finished one for further partners, and so has only trials with a partner.</summary>
    [JsonIgnore]
    public bool AddsPartners { get; init; }

    /// <summary>The steps of its trials after which screening leaves the others to the next run; null for no limit.</summary>
    [JsonIgnore]
    public long? StepBudget { get; init; }

    /// <summary>Whether screening leaves the trials with new hosts to the next run.</summary>
    [JsonIgnore]
    public bool DefersHosts { get; init; }

    /// <summary>The results of the screening that has deferred those trials, which show that some are needless.</summary>
    [JsonIgnore]
    public IReadOnlyList<TrialResult> Earlier { get; init; } = [];

    /// <summary>Whether the client repeats the request even after a successful status, because the body may report a failure.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Retries { get; init; }

    /// <summary>Whether an hour passes after the trial. See <see cref="TrialResult.Later"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Waits { get; init; }

    /// <summary>The pause between the reads that keep a stale entry of a cache in use. With zero, the pauses grow.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public TimeSpan ReadPeriod { get; init; }

    /// <summary>Whether the target has a header such as <c>Idempotency-Key</c>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasIdempotencyKey { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public Shortcuts Shortcuts { get; init; }

    /// <summary>The route of the target, which a verdict names.</summary>
    public Route Route { get; init; } = Route.None;

    /// <summary>The tables that a verdict ignores, because the baseline accepts them.</summary>
    public IReadOnlyList<string> AcceptedTables { get; init; } = [];

    /// <summary>Whether the target is the start of the host, and no request.</summary>
    internal bool IsStart => State?.Kind == StateKind.BeforeStart;

    /// <summary>Whether the target returns or throws, so that its status only stands for that.</summary>
    internal bool HasNoStatus => IsHandler || IsStart;

    internal bool IsDeletion => Route.HttpMethod == "DELETE";

    /// <summary>Whether HTTP lets a client repeat this change when it gets no answer (RFC 9110, section 9.2.2).</summary>
    internal bool IsIdempotent => Route.HttpMethod is "PUT" or "DELETE" || HasIdempotencyKey;

    internal bool IsQuery => Route.HttpMethod is "GET" or "HEAD";

    /// <summary>Whether the run looks for suspects, instead of listing requests or executing one given trial.</summary>
    internal bool IsScreening => Target is not null && Trial is null;

    /// <summary>Returns the plan that gives one trial of this screening a run of its own.</summary>
    public RequestPlan Confirming(RequestTrial trial, RequestReport screening) => this with
    {
        Trial = trial,
        Skipped = [],
        StepBudget = null,
        DefersHosts = false,
        AddsPartners = false,
        Earlier = [],
        Derived = [],
        Partners = (trial.Partner ?? trial.State?.Partner) is null ? [] : Partners,
        Settling = screening.Settling,
        Survey = null,
        References = [.. screening.References.Where(one => one.Trial.Partner is null || one.Trial.Partner == trial.Partner)],
    };

    /// <summary>Returns null for a second copy.</summary>
    public PartnerRole? RoleOf(int? partner) => Partners.ElementAtOrDefault(partner ?? -1)?.Role;
}
