using SimGraph.Http.Access;
using SimGraph.Http.Prometheus;
using SimGraph.Http.Routing;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;

namespace SimGraph.Http.Endpoints;

/// <summary>The metrics and live tasks of the process.</summary>
internal sealed class ProcessEndpoints(ProcessParts parts, TimeProvider clock)
{
    public IEnumerable<HttpRoute> Routes =>
    [
        new("GET", "/metrics", MetricsAsync) { Role = AccessRole.Operate, IsUrgent = true, TakesAnyParameter = true },
        new("GET", "/debug/tasks", TasksAsync) { Role = AccessRole.Operate, IsUrgent = true },
    ];

    private async Task MetricsAsync(HttpCall call)
    {
        ReadOnlyMemory<byte> page = parts.MetricsPage?.Render()
            ?? throw new HttpProblemException(404, "not-measured", "this process has no metrics");
        await call.Exchange.BeginAsync(new HttpHead(200, MetricsPage.ContentType, page.Length), call.Cancellation);
        await call.Exchange.WriteAsync(page, call.Cancellation);
    }

    private Task TasksAsync(HttpCall call)
    {
        IReadOnlyList<ScopedTask> alive = parts.LiveTasks?.Invoke()
            ?? throw new HttpProblemException(404, "not-counted", "this process does not count its tasks");
        TimeSpan now = clock.Elapsed();
        return call.RespondAsync(200, writer =>
        {
            writer.WriteNumber("alive", alive.Count);
            writer.WriteStartArray("tasks");
            foreach (ScopedTask task in alive.OrderBy(static task => task.StartedAt))
            {
                writer.WriteStartObject();
                writer.WriteString("task", task.ToString());
                writer.WriteNumber("seconds", Math.Round((now - task.StartedAt).TotalSeconds, 3));
                writer.WriteEndObject();
            }

            writer.WriteEndArray();
        });
    }
}
