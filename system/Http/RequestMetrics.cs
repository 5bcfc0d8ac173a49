using System.Collections.Immutable;
using System.Diagnostics.Metrics;

namespace SimGraph.Http;

/// <summary>What is measured of every process with an HTTP service. Thread-safe; the owner of the meter ends it.</summary>
public abstract class RequestMetrics
{
    private static readonly ImmutableArray<string> Methods = ["GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS", "PATCH"];
    private readonly Histogram<double> _duration;

    /// <param name="meter">Gets the instruments.</param>
    /// <param name="liveTasks">How many tasks are alive in this process.</param>
    protected RequestMetrics(Meter meter, Func<int> liveTasks)
    {
        ArgumentNullException.ThrowIfNull(meter);
        ArgumentNullException.ThrowIfNull(liveTasks);
        _duration = meter.CreateHistogram<double>("http.request.duration", "s", "How long requests took, by method, route and status.");
        meter.CreateObservableGauge("tasks.live", liveTasks, "{task}", "Tasks that have begun and not ended.");
    }

    /// <summary>Gives method, route and status of each request, within its call of <see cref="HttpService.ServeAsync"/>.</summary>
    public event Action<string, string, int>? RequestAnswered;

    /// <summary>A request is over.</summary>
    /// <param name="method">As the client sent it: whatever is no known method counts as one, so that no client makes up series.</param>
    /// <param name="route">Its template.</param>
    /// <param name="status">Of the answer; 0 when none began.</param>
    /// <param name="took">From the head of the request to the end of the answer.</param>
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
