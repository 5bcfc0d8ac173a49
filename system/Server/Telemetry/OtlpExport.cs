using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;
using SimGraph.Runtime.Concurrency;

namespace SimGraph.Server.Telemetry;

/// <summary>Sends metrics and traces to a collector, from background threads with bounded queues.</summary>
internal sealed class OtlpExport : IAsyncDisposable
{
    private static readonly TimeSpan FlushTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan CancelTimeout = TimeSpan.FromSeconds(1);
    private readonly AsyncLock _stopTurn = new();
    private readonly List<IDisposable> _providers = [];
    private readonly List<HttpClient> _clients = [];
    private readonly OtlpFailureListener _failures;
    private readonly ILogger _logger;

    public OtlpExport(OtlpSignal? metrics, OtlpSignal? traces, Meter meter, string instance, ILogger logger)
    {
        _logger = logger;
        _failures = new OtlpFailureListener(logger);
        if (metrics is not null)
        {
            _providers.Add(Sdk.CreateMeterProviderBuilder()
                .ConfigureServices(services => services.AddSingleton(metrics.Variables))
                .ConfigureResource(resource => Describe(resource, instance))
                .AddMeter(meter.Name, "System.Runtime")
                .AddView(instrument => instrument.Meter == meter ? ViewOf(instrument) : null)
                .AddOtlpExporter(exporter => Configure(exporter, metrics))
                .Build());
        }

        if (traces is not null)
        {
            _providers.Add(Sdk.CreateTracerProviderBuilder()
                .ConfigureServices(services => services.AddSingleton(traces.Variables))
                .ConfigureResource(resource => Describe(resource, instance))
                .AddSource(RequestSpan.Source)
                .AddOtlpExporter(exporter => Configure(exporter, traces))
                .Build());
        }
    }

    /// <summary>Flushes the remaining data, waiting only briefly for the collector.</summary>
    public async ValueTask DisposeAsync()
    {
        using AsyncLock.Holder turn = await _stopTurn.EnterAsync(CancellationToken.None);

        // A provider blocks its thread during the last export. Only the disposal of its client cancels that.
        Task flushed = Task.WhenAll(_providers.Select(static provider => Task.Run(provider.Dispose)));
        _providers.Clear();
        bool isAnswered = await EndsWithinAsync(flushed, FlushTimeout);
        _failures.Dispose();
        _clients.ForEach(static client => client.Dispose());
        if (!isAnswered)
        {
            ServerLog.ExportFailed(_logger, "no answer before the stop");
            await EndsWithinAsync(flushed, CancelTimeout);
        }
    }

    private static async Task<bool> EndsWithinAsync(Task task, TimeSpan timeout)
    {
        try
        {
            await task.WaitAsync(timeout);
            return true;
        }
        catch (TimeoutException)
        {
            return false;
        }
    }

    /// <summary>The environment comes last, so that OTEL_SERVICE_NAME and OTEL_RESOURCE_ATTRIBUTES win.</summary>
    private static void Describe(ResourceBuilder resource, string instance) =>
        resource.AddService("simgraph-server", serviceInstanceId: instance).AddEnvironmentVariableDetector();

    private void Configure(OtlpExporterOptions exporter, OtlpSignal signal)
    {
        Func<HttpClient> createClient = exporter.HttpClientFactory;
        exporter.HttpClientFactory = () =>
        {
            HttpClient client = createClient();
            _clients.Add(client);
            return client;
        };

        // The exporter appends the path of the signal only to an endpoint that it has read itself.
        if (signal.OwnEndpoint is { } endpoint)
        {
            exporter.Endpoint = endpoint;
        }
    }

    /// <summary>Adds the same name prefix as for Prometheus, and replaces the default buckets, which assume milliseconds.</summary>
    private static MetricStreamConfiguration ViewOf(Instrument instrument)
    {
        MetricStreamConfiguration view = instrument is Histogram<double> { Unit: "s" }
            ? new ExplicitBucketHistogramConfiguration { Boundaries = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 5, 10] }
            : new MetricStreamConfiguration();
        view.Name = $"simgraph.{instrument.Name}";
        return view;
    }
}
