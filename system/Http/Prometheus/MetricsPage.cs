// Renders the instruments of a meter and of the .NET runtime in the Prometheus text format (version 0.0.4).
//
// Counters and histograms persist for the lifetime of the process, so they never decrease. A gauge appears only while its instrument
// reports it: for example, the follower gauges disappear when a leader steps down.
//
// No library does this job: the adapter of prometheus-net restarts counters after five idle minutes, and OpenTelemetry's exporter is a
// preview.

using System.Diagnostics.Metrics;
using System.Text;

namespace SimGraph.Http.Prometheus;

/// <summary>The metrics of this process in Prometheus format. Thread-safe.</summary>
public sealed class MetricsPage : IDisposable
{
    /// <summary>The content type of the page.</summary>
    public const string ContentType = "text/plain; version=0.0.4; charset=utf-8";

    private const string Runtime = "System.Runtime";

    // Named after a metric of the prometheus-net library, which this page does not use, because dashboards may query it.
    private const string Connected = "prometheus_net_meteradapter_instruments_connected";
    private readonly object _gate = new();
    private readonly MeterListener _listener = new();
    private readonly List<MeasuredInstrument> _instruments = [];

    /// <param name="meter">The meter whose instruments are exposed in addition to those of the runtime.</param>
    public MetricsPage(Meter meter)
    {
        ArgumentNullException.ThrowIfNull(meter);
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (ReferenceEquals(instrument.Meter, meter) || instrument.Meter.Name == Runtime)
            {
                Add(instrument, listener);
            }
        };
        _listener.SetMeasurementEventCallback<int>(static (_, value, tags, state) => Record(value, tags, state));
        _listener.SetMeasurementEventCallback<long>(static (_, value, tags, state) => Record(value, tags, state));
        _listener.SetMeasurementEventCallback<double>(static (_, value, tags, state) => Record(value, tags, state));
        _listener.Start();
    }

    /// <summary>Polls the observable instruments and renders all metrics.</summary>
    public ReadOnlyMemory<byte> Render()
    {
        var page = new StringBuilder();

        // Serialized, because each render first clears the gauges of the previous one.
        lock (_gate)
        {
            _instruments.ForEach(static instrument => instrument.ForgetObserved());
            try
            {
                _listener.RecordObservableInstruments();
            }
            catch (AggregateException)
            {
                // An instrument whose component has stopped has nothing to report. The other instruments were still polled.
            }

            MetricFamily.WriteHead(page, Connected, "gauge", "Instruments on this page.");
            MetricFamily.WriteLine(page, Connected, string.Empty, _instruments.Count);
            foreach (MetricFamily family in _instruments.SelectMany(static instrument => instrument.Families))
            {
                family.Write(page);
            }
        }

        return Encoding.UTF8.GetBytes(page.ToString());
    }

    public void Dispose() => _listener.Dispose();

    private static void Record(double value, ReadOnlySpan<KeyValuePair<string, object?>> tags, object? state) =>
        ((MeasuredInstrument)state!).Record(value, tags);

    private void Add(Instrument instrument, MeterListener listener)
    {
        var measured = new MeasuredInstrument(instrument);
        lock (_gate)
        {
            _instruments.Add(measured);
        }

        listener.EnableMeasurementEvents(instrument, measured);
    }
}
