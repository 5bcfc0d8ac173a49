using SimGraph.Http.Access;
using SimGraph.Http.Prometheus;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Http;

/// <summary>
/// What every HTTP service needs of its process. The owner of the parts ends them, when the service has stopped.
/// </summary>
public abstract record ProcessParts
{
    /// <summary>The tokens that are valid now; null: whoever reaches the service may do everything.</summary>
    public Func<AccessTokens>? Tokens { get; init; }

    /// <summary>The tasks that are alive in this process, for /debug/tasks; null: not known.</summary>
    public Func<IReadOnlyList<ScopedTask>>? LiveTasks { get; init; }

    /// <summary>Is told how long requests took; may be null.</summary>
    public RequestMetrics? Metrics { get; init; }

    /// <summary>What /metrics answers; null: nothing is measured.</summary>
    public MetricsPage? MetricsPage { get; init; }
}
