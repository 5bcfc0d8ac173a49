// The text format of Prometheus (version 0.0.4) for the instruments of a meter and of the .NET runtime.
//
// A counter or a histogram stays for as long as the process lives, so it never goes back. A gauge is there only while its instrument
// reports it: a leader's followers are gone from the page when it leads no more.

using System.Diagnostics.Metrics;
using System.Text;

namespace SimGraph.Http.Prometheus;

/// <summary>What is measured in this process, as Prometheus reads it. Thread-safe.</summary>
public sealed class MetricsPage : IDisposable
{
    /// <summary>The content type of the page.</summary>
    public const string ContentType = "text/plain; version=0.0.4; charset=utf-8";

    private const string Runtime = "System.Runtime";

    // The name is that of a library which this page does not need. Dashboards may have it.
    private const string Connected = "prometheus_net_meteradapter_instruments_connected";
    private readonly object _gate = new();
    private readonly MeterListener _listener = new();
    private readonly List<MeasuredInstrument> _instruments = [];

    /// <param name="meter">Whose instruments are shown, besides those of the runtime.</param>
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

    /// <summary>Asks the observable instruments, and writes everything.</summary>
    public ReadOnlyMemory<byte> Render()
    {
        var page = new StringBuilder();

        // One at a time: each begins by forgetting the gauges of the one before.
        lock (_gate)
        {
            _instruments.ForEach(static instrument => instrument.ForgetObserved());
            try
            {
                _listener.RecordObservableInstruments();
            }
            catch (AggregateException)
            {
                // An instrument whose part of the node has ended has nothing to report. The others have been asked.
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
