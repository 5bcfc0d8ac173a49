using System.Globalization;

namespace SimGraph.Http.Prometheus;

/// <summary>Formats names, labels and numbers in Prometheus notation.</summary>
internal static class MetricLabels
{
    /// <summary>Replaces the characters that Prometheus does not allow in a name.</summary>
    public static string NameOf(string name) =>
        string.Concat(name.Select(static letter => char.IsAsciiLetterOrDigit(letter) ? letter : '_'));

    /// <summary>Formats tags sorted by name, such as <c>http_route="/nodes",status="200"</c>; empty if there are none.</summary>
    public static string Write(ReadOnlySpan<KeyValuePair<string, object?>> tags, string? without)
    {
        var labels = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach ((string name, object? value) in tags)
        {
            if (name != without)
            {
                labels[NameOf(name)] = Escape(Convert.ToString(value, CultureInfo.InvariantCulture) ?? string.Empty)
                    .Replace("\"", "\\\"", StringComparison.Ordinal);
            }
        }

        return string.Join(',', labels.Select(static label => $"{label.Key}=\"{label.Value}\""));
    }

    public static string Escape(string text) =>
        text.Replace("\\", @"\\", StringComparison.Ordinal).Replace("\n", @"\n", StringComparison.Ordinal);

    public static string NumberOf(double value) => double.IsPositiveInfinity(value) ? "+Inf"
        : double.IsNegativeInfinity(value) ? "-Inf"
        : value.ToString(CultureInfo.InvariantCulture);
}
