using System.Text;

namespace SimGraph.Http.Prometheus;

/// <summary>A counter or a gauge.</summary>
/// <param name="name">The metric name.</param>
/// <param name="type">The Prometheus metric type.</param>
/// <param name="help">The description for the HELP line.</param>
/// <param name="isSum">True if measurements are summed; false if only the latest is kept.</param>
internal sealed class ValueFamily(string name, string type, string help, bool isSum) : MetricFamily(name, type, help)
{
    protected override int Width => 1;

    protected override void Add(double[] numbers, double value) => numbers[0] = isSum ? numbers[0] + value : value;

    protected override void Write(StringBuilder page, string labels, double[] numbers) => WriteLine(page, Name, labels, numbers[0]);
}
