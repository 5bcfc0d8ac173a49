using System.Text;

namespace SimGraph.Http.Prometheus;

/// <summary>A Prometheus metric, with one series per combination of labels. Thread-safe.</summary>
internal abstract class MetricFamily(string name, string type, string help)
{
    private readonly object _gate = new();
    private readonly SortedDictionary<string, double[]> _series = new(StringComparer.Ordinal);

    protected string Name => name;

    /// <summary>The number of values that a series stores.</summary>
    protected abstract int Width { get; }

    public void Record(string labels, double value)
    {
        lock (_gate)
        {
            if (!_series.TryGetValue(labels, out double[]? numbers))
            {
                numbers = new double[Width];
                _series.Add(labels, numbers);
            }

            Add(numbers, value);
        }
    }

    public void Clear()
    {
        lock (_gate)
        {
            _series.Clear();
        }
    }

    /// <summary>Writes all series, or nothing if there are none.</summary>
    public void Write(StringBuilder page)
    {
        lock (_gate)
        {
            if (_series.Count == 0)
            {
                return;
            }

            WriteHead(page, name, type, help);
            foreach ((string labels, double[] numbers) in _series)
            {
                Write(page, labels, numbers);
            }
        }
    }

    /// <summary>Writes the HELP and TYPE lines of a metric.</summary>
    public static void WriteHead(StringBuilder page, string metric, string type, string help) =>
        page.Append("# HELP ").Append(metric).Append(' ').Append(MetricLabels.Escape(help))
            .Append("\n# TYPE ").Append(metric).Append(' ').Append(type).Append('\n');

    public static void WriteLine(StringBuilder page, string metric, string labels, double value) =>
        page.Append(metric).Append(labels.Length == 0 ? string.Empty : $"{{{labels}}}")
            .Append(' ').Append(MetricLabels.NumberOf(value)).Append('\n');

    /// <summary>Adds a measurement to a series.</summary>
    protected abstract void Add(double[] numbers, double value);

    protected abstract void Write(StringBuilder page, string labels, double[] numbers);
}
