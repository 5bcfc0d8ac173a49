using System.Collections.Immutable;
using System.Diagnostics.Metrics;

namespace SimGraph.Http;

/// <summary>The metrics common to every process with an HTTP service. Thread-safe; disposing the meter ends the measurements.</summary>
public abstract class RequestMetrics
{
    private static readonly ImmutableArray<string> Methods = ["GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS", "PATCH"];
    private readonly Histogram<double> _duration;

    /// <param name="meter">The meter to create the instruments on.</param>
    /// <param name="liveTasks">Returns the number of live tasks in this process.</param>
    protected RequestMetrics(Meter meter, Func<int> liveTasks)
    {
        ArgumentNullException.ThrowIfNull(meter);
        ArgumentNullException.ThrowIfNull(liveTasks);
        _duration = meter.CreateHistogram<double>("http.request.duration", "s", "How long requests took, by method, route and status.");
        meter.CreateObservableGauge("tasks.live", liveTasks, "{task}", "Tasks that have begun and not ended.");
    }

    /// <summary>Raised with the method, route and status of each request, within its <see cref="HttpService.ServeAsync"/> call.</summary>
    public event Action<string, string, int>? RequestAnswered;

    /// <summary>Records a completed request.</summary>
    /// <param name="method">The method as sent. Unknown methods share one label, so that clients cannot create arbitrary series.</param>
    /// <param name="route">The route template.</param>
    /// <param name="status">The response status; 0 if no response began.</param>
    /// <param name="took">The time from receiving the request headers to the end of the response.</param>
    internal void Answered(string method, string route, int status, TimeSpan took)
    {
        method = Methods.Contains(method) ? method : "_OTHER";
        _duration.Record(
            took.TotalSeconds,
            new KeyValuePair<string, object?>("http.request.method", method),
            new KeyValuePair<string, object?>("http.route", route),
            new KeyValuePair<string, object?>("http.response.status_code", status));
        RequestAnswered?.Invoke(method, route, status);
    }
}
