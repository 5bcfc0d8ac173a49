using SimGraph.Http.Access;
using SimGraph.Http.Audit;
using SimGraph.Http.Routing;
using SimGraph.Storage.Budgets;

namespace SimGraph.Http;

/// <summary>The state of a request while it is being served.</summary>
internal sealed class ServedRequest(
    AnsweredExchange exchange, AccessToken? token, AuditedExchange? audited, TimeSpan begun, MemoryLease memory)
{
    /// <summary>Holds everything that grows with the size of the request or of its response.</summary>
    public MemoryLease Memory { get; } = memory;

    public AnsweredExchange Exchange { get; } = exchange;

    /// <summary>The request's token; null if it is missing or invalid.</summary>
    public AccessToken? Token { get; } = token;

    /// <summary>Null for a read-only request, or if there is no audit log.</summary>
    public AuditedExchange? Audited { get; } = audited;

    /// <summary>The arrival time, on the platform's clock.</summary>
    public TimeSpan Begun { get; } = begun;

    /// <summary>Null before routing, or if no route matches.</summary>
    public HttpRoute? Route { get; set; }

    /// <summary>Null until the endpoint is invoked.</summary>
    public HttpCall? Call { get; set; }

    /// <summary>The error still to be sent; null if the response is complete or the client has disconnected.</summary>
    public HttpProblemException? Problem { get; set; }
}
