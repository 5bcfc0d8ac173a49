using System.Text.RegularExpressions;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Results;

/// <summary>One entry of a <see cref="Baseline"/>: a finding, a table, a route or a rule.</summary>
/// <param name="Text">The line, with its trailing comment.</param>
internal sealed partial record BaselineLine(string Text)
{
    /// <summary>The comment lines above it, which move with it.</summary>
    public string Comments { get; init; } = string.Empty;

    /// <summary>Null unless it lists one finding.</summary>
    public string? Suite { get; private init; }

    public string? Subject { get; private init; }

    /// <summary>The verdict or class with which its signature begins.</summary>
    public string? Kind { get; private init; }

    public string? Table { get; private init; }

    public string? Rule { get; private init; }

    private string? Route { get; init; }

    [GeneratedRegex(@"\s+#.*")]
    private static partial Regex TrailingComment { get; }

    /// <summary>Returns null if the text is malformed.</summary>
    public static BaselineLine? Parse(string text)
    {
        string[] fields = text.Trim().Split('\t', StringSplitOptions.TrimEntries);
        var line = new BaselineLine(string.Join('\t', fields));
        if (fields is [not "", not "", "error" or "warning" or "always-fails", not "", .. [] or [['#', ..], ..]])
        {
            return line with { Suite = fields[0], Subject = fields[1], Kind = fields[3].Split(' ')[0] };
        }

        return TrailingComment.Replace(line.Text, string.Empty).Split(' ', StringSplitOptions.RemoveEmptyEntries) switch
        {
            ["table", .. [_, ..] name] => line with { Table = string.Join(' ', name) },
            ["route", .. [_, ..] route] => line with { Route = string.Join(' ', route) },
            ["rule", var rule] => line with { Rule = rule },
            ["rule", var rule, .. var route] => line with { Rule = rule, Route = string.Join(' ', route) },
            _ => null,
        };
    }

    /// <summary>Returns null if a baseline cannot list findings of its rank.</summary>
    public static BaselineLine? Of(Finding finding) => Parse(TextOf(finding, finding.Rank, finding.Signatures[0]));

    /// <summary>An accepted error also covers the same failure as a warning. An accepted warning does not cover the error.</summary>
    public bool Lists(Finding finding) => Subject == Field(finding.Subject)
        && (ListsAs(finding, finding.Rank) || (finding.Rank == FindingRank.Warning && ListsAs(finding, FindingRank.Error)));

    /// <summary>Whether it accepts that a route breaks a rule.</summary>
    public bool Covers(string rule, string route)
    {
        if (Route is null)
        {
            return Rule == rule;
        }

        return (Rule is null || Rule == rule) && WithUpperMethod(Route) == WithUpperMethod(Field(route));
    }

    /// <summary>Whether it is about this route alone.</summary>
    public bool Names(string route) =>
        TrailingComment.Replace(Text, string.Empty).EndsWith($" {Field(route)}", StringComparison.OrdinalIgnoreCase);

    private static string WithUpperMethod(string route) =>
        route.Split(' ', 2) is [var method, var path] ? $"{method.ToUpperInvariant()} {path}" : route;

    private static string TextOf(Finding finding, FindingRank rank, string signature) =>
        string.Join('\t', Field(finding.Suite), Field(finding.Subject), NameOf(rank), Field(signature));

    private static string NameOf(FindingRank rank) => rank switch
    {
        FindingRank.Error => "error",
        FindingRank.Warning => "warning",
        FindingRank.AlwaysFails => "always-fails",
        _ => string.Empty,
    };

    private static string Field(string text) => SafeText.Printable(text).Replace('\n', ' ').Replace('\t', ' ').Trim();

    private bool ListsAs(Finding finding, FindingRank rank) => finding.Signatures.Any(signature => Is(TextOf(finding, rank, signature)));

    // A signature may contain '#', so only the entry shows where a comment begins.
    private bool Is(string entry) =>
        Text.StartsWith(entry, StringComparison.Ordinal) && TrailingComment.Replace(Text[entry.Length..], string.Empty).Length == 0;
}
