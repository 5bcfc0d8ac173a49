using System.Collections.Immutable;
using System.Text;

namespace SimGraph.Http.Prometheus;

/// <summary>A histogram of durations.</summary>
internal sealed class HistogramFamily(string name, string help) : MetricFamily(name, "histogram", help)
{
    // In seconds. The range covers everything from an in-memory read to a write that waits for an election.
    private static readonly ImmutableArray<double> Bounds =
        [.. Enumerable.Range(0, 18).Select(static i => 0.0005 * (1 << i)), double.PositiveInfinity];

    /// <summary>A count for each bound, and the sum.</summary>
    protected override int Width => Bounds.Length + 1;

    protected override void Add(double[] numbers, double value)
    {
        for (int i = 0; i < Bounds.Length; i++)
        {
            numbers[i] += value <= Bounds[i] ? 1 : 0;
        }

        numbers[^1] += value;
    }

    protected override void Write(StringBuilder page, string labels, double[] numbers)
    {
        string others = labels.Length == 0 ? string.Empty : $"{labels},";
        for (int i = 0; i < Bounds.Length; i++)
        {
            WriteLine(page, $"{Name}_bucket", $"{others}le=\"{MetricLabels.NumberOf(Bounds[i])}\"", numbers[i]);
        }

        WriteLine(page, $"{Name}_sum", labels, numbers[^1]);
        WriteLine(page, $"{Name}_count", labels, numbers[Bounds.Length - 1]);
    }
}
