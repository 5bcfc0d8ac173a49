using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;

namespace SimGraph.Rules.Outcomes;

/// <summary>A request of a test to its application.</summary>
/// <param name="Number">Its position in its test, from 0. Direct requests and handlers are counted separately.</param>
/// <param name="Route">Such as <c>POST /orders/{id}/pay</c>, or <c>OrderService.PayAsync</c> for a direct request.</param>
internal sealed record ObservedRequest(int Number, Route Route)
{
    /// <summary>The name of its test.</summary>
    public string Test { get; init; } = string.Empty;

    /// <summary>Whether the test calls a method of the application. That cannot be copied, so each trial needs a run.</summary>
    public bool IsDirect { get; init; }

    /// <summary>Whether the test calls a service that it has resolved, which can be called again in a new scope.</summary>
    public bool IsHandler { get; init; }

    /// <summary>Whether it stands for the start of a host, with the calls that insert the initial rows.</summary>
    public bool IsStart => Route == Route.Start;

    public bool IsHttp => !IsDirect && !IsHandler && !IsStart;

    /// <summary>See <see cref="RequestOutcome.Status"/>.</summary>
    public int Status { get; init; }

    /// <summary>The lines of its <see cref="PageNotes"/>.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Null for a direct request, and for a stream.</summary>
    public RequestMessage? Message { get; init; }

    /// <summary>Whether the <see cref="Message"/> omits a large body. Only a run of its own test can then send the request again.</summary>
    public bool OmitsBody { get; init; }

    public IReadOnlyList<ObservedCall> Calls { get; init; } = [];

    /// <summary>Why it cannot have trials, or some of its traffic cannot.</summary>
    public IReadOnlyList<CoverageGap> Gaps { get; init; } = [];
}
