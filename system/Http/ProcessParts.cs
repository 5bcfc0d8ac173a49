using SimGraph.Http.Access;
using SimGraph.Http.Prometheus;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Http;

/// <summary>The process-wide components that every HTTP service needs. Their owner disposes them after the service has stopped.</summary>
public abstract record ProcessParts
{
    /// <summary>Returns the currently valid tokens; null disables access control.</summary>
    public Func<AccessTokens>? Tokens { get; init; }

    /// <summary>Returns the live tasks of this process for /debug/tasks; null if they are not tracked.</summary>
    public Func<IReadOnlyList<ScopedTask>>? LiveTasks { get; init; }

    /// <summary>Records request durations; may be null.</summary>
    public RequestMetrics? Metrics { get; init; }

    /// <summary>The page served at /metrics; null if metrics are disabled.</summary>
    public MetricsPage? MetricsPage { get; init; }
}
