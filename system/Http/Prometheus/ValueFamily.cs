using System.Text;

namespace SimGraph.Http.Prometheus;

/// <summary>A counter or a gauge.</summary>
/// <param name="name">Of the metric.</param>
/// <param name="type">As Prometheus calls it.</param>
/// <param name="help">What it means.</param>
/// <param name="isSum">True when measurements are added up; false when the last one counts.</param>
internal sealed class ValueFamily(string name, string type, string help, bool isSum) : MetricFamily(name, type, help)
{
    protected override int Width => 1;

    protected override void Add(double[] numbers, double value) => numbers[0] = isSum ? numbers[0] + value : value;

    protected override void Write(StringBuilder page, string labels, double[] numbers) => WriteLine(page, Name, labels, numbers[0]);
}
