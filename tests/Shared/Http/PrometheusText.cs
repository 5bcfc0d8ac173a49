using System.Globalization;
using System.Text.RegularExpressions;
using Xunit;

namespace SimGraph.Tests.Http;

/// <summary>Parses the Prometheus text format, version 0.0.4, and rejects any input that a scrape would reject.</summary>
internal sealed partial class PrometheusText
{
    private const string Label = "[a-zA-Z_]\\w*=\"(\\\\[\\\\n\"]|[^\\\\\"])*\"";
    private readonly Dictionary<string, string> _types = [];
    private readonly Dictionary<string, double> _samples = [];

    private PrometheusText()
    {
    }

    public IReadOnlyDictionary<string, string> Types => _types;

    /// <summary>Values by series, such as <c>name{label="value"}</c>.</summary>
    public IReadOnlyDictionary<string, double> Samples => _samples;

    public static PrometheusText Parse(string page)
    {
        var parsed = new PrometheusText();
        Assert.EndsWith("\n", page, StringComparison.Ordinal);
        string family = string.Empty;
        foreach (string line in page.Split('\n')[..^1])
        {
            if (HelpLine().Match(line) is { Success: true } help)
            {
                family = help.Groups["name"].Value;
            }
            else if (TypeLine().Match(line) is { Success: true } type)
            {
                Assert.Equal(family, type.Groups["name"].Value);
                Assert.True(parsed._types.TryAdd(family, type.Groups["type"].Value), $"{family} is duplicated");
            }
            else
            {
                parsed.AddSample(family, line);
            }
        }

        parsed.CheckHistograms();
        return parsed;
    }

    private void AddSample(string family, string line)
    {
        Match sample = SampleLine().Match(line);
        Assert.True(sample.Success, $"not a sample: {line}");
        string name = sample.Groups["name"].Value;
        Assert.Equal(family, _types[family] == "histogram" ? SuffixOfHistogram().Replace(name, string.Empty) : name);
        string value = sample.Groups["value"].Value;
        double number = value == "+Inf" ? double.PositiveInfinity : double.Parse(value, CultureInfo.InvariantCulture);
        Assert.True(_samples.TryAdd(line[..line.LastIndexOf(' ')], number), $"duplicate series: {line}");
    }

    private void CheckHistograms()
    {
        foreach ((string series, double count) in _samples)
        {
            string family = series.Split("_count")[0];
            if (family == series || _types.GetValueOrDefault(family) != "histogram")
            {
                continue;
            }

            string labels = series[$"{family}_count".Length..].Trim('{', '}');
            string bucket = $"{family}_bucket{{{(labels.Length == 0 ? string.Empty : $"{labels},")}le=";
            double[] buckets =
                [.. _samples.Where(sample => sample.Key.StartsWith(bucket, StringComparison.Ordinal))
                    .Select(static sample => sample.Value)];
            Assert.Equal(buckets.Order(), buckets);
            Assert.Equal(count, _samples[$"{bucket}\"+Inf\"}}"]);
        }
    }

    [GeneratedRegex("^# HELP (?<name>[a-zA-Z_:][a-zA-Z0-9_:]*) .*$")]
    private static partial Regex HelpLine();

    [GeneratedRegex("^# TYPE (?<name>[a-zA-Z_:][a-zA-Z0-9_:]*) (?<type>counter|gauge|histogram)$")]
    private static partial Regex TypeLine();

    [GeneratedRegex($"^(?<name>[a-zA-Z_:][a-zA-Z0-9_:]*)(\\{{{Label}(,{Label})*\\}})? (?<value>[-+0-9.eE]+|[-+]Inf|NaN)$")]
    private static partial Regex SampleLine();

    [GeneratedRegex("_(bucket|sum|count)$")]
    private static partial Regex SuffixOfHistogram();
}
