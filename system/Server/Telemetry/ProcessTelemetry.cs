using System.Diagnostics.Metrics;
using SimGraph.Http;
using SimGraph.Http.Monitoring;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Server.Telemetry;

/// <summary>The metrics of a node or a read replica, their export, and the alert on live tasks. None of them needs HTTP.</summary>
internal sealed class ProcessTelemetry : IAsyncDisposable
{
    private readonly TaskScope _scope;
    private readonly OtlpExport? _export;

    public ProcessTelemetry(ProductionPlatform platform, ProcessOptions options, Func<Meter, Func<int>, RequestMetrics> createMetrics)
    {
        Requests = createMetrics(Meter, () => platform.Pool.AliveCount);
        var alert = new TaskGrowthAlert(platform, () => platform.Pool.AliveCount, options.TaskGrowth);
        Meter.CreateObservableGauge(
            "tasks.growing", () => alert.IsRaised ? 1 : 0, null, "1 while the number of live tasks keeps growing.");
        if (options.Metrics is not null || options.Traces is not null)
        {
            Requests.RequestAnswered += RequestSpan.Describe;
            _export = new OtlpExport(
                options.Metrics, options.Traces, Meter, platform.MachineName, platform.Logging.CreateLogger("SimGraph.Server"));
        }

        _scope = new TaskScope(platform.Tasks, "telemetry");
        _scope.Run("task-growth", alert.RunAsync);
    }

    public Meter Meter { get; } = new("SimGraph");

    public RequestMetrics Requests { get; }

    public async ValueTask DisposeAsync()
    {
        await _scope.DisposeAsync();
        if (_export is not null)
        {
            await _export.DisposeAsync();
        }

        Meter.Dispose();
    }
}
