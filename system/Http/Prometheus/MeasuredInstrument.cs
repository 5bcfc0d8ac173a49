// Names follow the Prometheus conventions: they end with the unit, and with _total for a counter. An instrument whose name gets such a
// suffix is also exposed under its plain name, because dashboards may query either.

using System.Collections.Immutable;
using System.Diagnostics.Metrics;

namespace SimGraph.Http.Prometheus;

/// <summary>An instrument and the Prometheus metrics that expose it. Thread-safe.</summary>
internal sealed class MeasuredInstrument
{
    private const string Method = "http.request.method";

    // The runtime declares these as counters, but they can decrease.
    private static readonly ImmutableArray<string> Misdeclared = ["dotnet.thread_pool.thread.count", "dotnet.thread_pool.queue.length"];
    private readonly bool _isObserved;

    public MeasuredInstrument(Instrument instrument)
    {
        _isObserved = instrument.IsObservable;
        Type kind = instrument.GetType().GetGenericTypeDefinition();
        bool isHistogram = kind == typeof(Histogram<>);
        bool isDeclaredCounter = kind == typeof(Counter<>) || kind == typeof(ObservableCounter<>);
        bool isCounter = isDeclaredCounter && !Misdeclared.Contains(instrument.Name);
        bool isSum = kind == typeof(Counter<>) || kind == typeof(UpDownCounter<>);
        bool isRuntime = instrument.Name.StartsWith("dotnet.", StringComparison.Ordinal);
        string plain = MetricLabels.NameOf($"{instrument.Meter.Name}.{instrument.Name}".ToLowerInvariant());
        string unit = instrument.Unit switch { "s" => "_seconds", "By" => "_bytes", _ => string.Empty };
        string name = $"{(isRuntime ? MetricLabels.NameOf(instrument.Name) : plain)}{unit}{(isCounter ? "_total" : string.Empty)}";
        string help = instrument.Description ?? instrument.Name;
        Current = Create(name, isCounter ? "counter" : "gauge", help);
        if (name != plain)
        {
            Plain = Create(plain, kind == typeof(Counter<>) ? "counter" : "gauge", $"{name} under its name without a unit.");
        }

        MetricFamily Create(string metric, string type, string description) =>
            isHistogram ? new HistogramFamily(metric, description) : new ValueFamily(metric, type, description, isSum);
    }

    public IEnumerable<MetricFamily> Families => Plain is null ? [Current] : [Current, Plain];

    private MetricFamily Current { get; }

    /// <summary>The metric without a unit suffix and without the request method label; null if its name would be the same.</summary>
    private MetricFamily? Plain { get; }

    public void Record(double value, ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        Current.Record(MetricLabels.Write(tags, without: null), value);
        Plain?.Record(MetricLabels.Write(tags, without: Method), value);
    }

    /// <summary>Clears the values of an observable instrument before it is polled again.</summary>
    public void ForgetObserved()
    {
        if (_isObserved)
        {
            Current.Clear();
            Plain?.Clear();
        }
    }
}
