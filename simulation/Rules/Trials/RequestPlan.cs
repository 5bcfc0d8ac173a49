using System.Text.Json.Serialization;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;

namespace SimGraph.Rules.Trials;

/// <summary>The request that gets trials, and what they are compared with. A job of the search says what a run does with it.</summary>
internal sealed record RequestPlan
{
    /// <summary>The <see cref="ObservedRequest.Number"/> of the request in its test.</summary>
    public int Target { get; init; }

    /// <summary>See <see cref="ObservedRequest.IsDirect"/>.</summary>
    public bool IsDirect { get; init; }

    /// <summary>See <see cref="ObservedRequest.IsHandler"/>. With <see cref="IsDirect"/>, it runs only in the test's own scope.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsHandler { get; init; }

    /// <summary>False in the recordings that count handlers among the direct requests.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SeesHandlers { get; init; }

    /// <summary>The state from which the references and the trials begin; null for the one that the test has left.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public TrialState? State { get; init; }

    /// <summary>Other requests, of any test. Screening overlaps the target with those that touch its rows.</summary>
    public IReadOnlyList<RequestMessage> Partners { get; init; } = [];

    /// <summary>Whether the first partner is a generated request that competes with the target. Their overlaps belong to pass 1.</summary>
    [JsonIgnore]
    public bool HasRival { get; init; }

    /// <summary>The time that passes before each trial, so that a rate limiter of the application accepts its requests.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public TimeSpan Cooldown { get; init; }

    /// <summary>See <see cref="IdleHost.Settling"/>. With zero, the run measures it.</summary>
    public TimeSpan Settling { get; init; }

    /// <summary>The executions without faults that the trial is compared with. They do not change the run.</summary>
    [JsonIgnore] // They contain whole rows with their secrets, so a replay executes them again.
    public IReadOnlyList<TrialResult> References { get; init; } = [];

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

    /// <summary>Returns null for a second copy.</summary>
    public PartnerRole? RoleOf(int? partner) => Partners.ElementAtOrDefault(partner ?? -1)?.Role;
}
