using System.Text.RegularExpressions;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Results;

/// <summary>One entry of a <see cref="Baseline"/>: a finding, a table, a route, a rule or a doubt.</summary>
/// <param name="Text">The line as it was written, with its trailing comment but without indentation.</param>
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

    public string? Doubt { get; private init; }

    public string WithoutComment => TrailingComment.Replace(Text, string.Empty).TrimEnd();

    private string? Route { get; init; }

    [GeneratedRegex(@"\s+#.*")]
    private static partial Regex TrailingComment { get; }

    // An editor may have expanded the tabs. The name of a test can contain spaces, so the rank shows where it ends.
    [GeneratedRegex(@"^(?<suite>\S+)\s+(?<subject>\S.*?)(?<!\s)\s+(?:error|warning|always-fails)\s+(?<kind>[^\s#]\S*)")]
    private static partial Regex SpacedFields { get; }

    /// <summary>Returns null if the text is malformed.</summary>
    public static BaselineLine? Parse(string text)
    {
        var line = new BaselineLine(text.TrimStart());
        string[] fields = text.Trim().Split('\t', StringSplitOptions.TrimEntries);
        if (fields is [not "", not "", "error" or "warning" or "always-fails", not "", .. [] or [['#', ..], ..]])
        {
            return line with { Suite = fields[0], Subject = fields[1], Kind = WordsOf(fields[3])[0] };
        }

        string[] words = WordsOf(line.WithoutComment);
        return (words.FirstOrDefault()?.ToLowerInvariant(), words) switch
        {
            ("table", [_, .. [_, ..] name]) => line with { Table = string.Join(' ', name) },
            ("route", [_, .. [_, ..] route]) => line with { Route = string.Join(' ', route) },
            ("rule", [_, var rule]) => line with { Rule = rule },
            ("rule", [_, var rule, .. var route]) => line with { Rule = rule, Route = string.Join(' ', route) },
            ("doubt", [_, var doubt]) => line with { Doubt = doubt },
            ("doubt", [_, var doubt, .. var route]) when !SpacedFields.IsMatch(line.Text) =>
                line with { Doubt = doubt, Route = string.Join(' ', route) },
            _ when SpacedFields.Match(line.Text) is { Success: true, Groups: var found } =>
                line with { Suite = found["suite"].Value, Subject = found["subject"].Value, Kind = found["kind"].Value },
            _ => null,
        };
    }

    /// <summary>Returns null if a baseline cannot list findings of its rank.</summary>
    public static BaselineLine? Of(Finding finding) =>
        NameOf(finding.Rank) is [] ? null : Parse(string.Join('\t', FieldsOf(finding, finding.Rank, finding.Signatures[0])));

    /// <summary>An accepted error also covers the same failure as a warning. An accepted warning does not cover the error.</summary>
    public bool Lists(Finding finding) => Suite is not null
        && Spaced(Text).Contains(Spaced(Field(finding.Subject)), StringComparison.Ordinal)
        && (ListsAs(finding, finding.Rank) || (finding.Rank == FindingRank.Warning && ListsAs(finding, FindingRank.Error)));

    /// <summary>Whether it accepts that a route breaks a rule.</summary>
    public bool Covers(string rule, string route)
    {
        bool isOfWholeRoute = this is { Rule: null, Doubt: null, Route: not null };
        return (isOfWholeRoute || Rule == rule) && Includes(route);
    }

    /// <summary>Whether it accepts the warnings of a route that have a doubt.</summary>
    public bool Dispels(string doubt, string route) => Doubt == doubt && Includes(route);

    /// <summary>Whether it is about this route alone.</summary>
    public bool Names(string route) =>
        string.Join(' ', WordsOf(WithoutComment)).EndsWith($" {Field(route)}", StringComparison.OrdinalIgnoreCase);

    private static string[] WordsOf(string text) => text.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries);

    // A copy from a web page has no-break spaces.
    private static string Spaced(string text) => text.Replace('\u00A0', ' ');

    private static string WithUpperMethod(string route) =>
        route.Split(' ', 2) is [var method, var path] ? $"{method.ToUpperInvariant()} {path}" : route;

    private static string[] FieldsOf(Finding finding, FindingRank rank, string signature) =>
        [Field(finding.Suite), Field(finding.Subject), NameOf(rank), Field(signature)];

    private static string NameOf(FindingRank rank) => rank switch
    {
        FindingRank.Error => "error",
        FindingRank.Warning => "warning",
        FindingRank.AlwaysFails => "always-fails",
        _ => string.Empty,
    };

    private static string Field(string text) => SafeText.Printable(text).Replace('\n', ' ').Replace('\t', ' ').Trim();

    private bool Includes(string route) =>
        Route is null || HasRoute(route) || HasRoute(SimGraph.Rules.Routes.Route.WithoutSelectors(route));

    private bool HasRoute(string route) =>
        FormsOf(Route!).Any(form => WithUpperMethod(form) == WithUpperMethod(string.Join(' ', WordsOf(Field(route)))));

    private bool ListsAs(Finding finding, FindingRank rank) =>
        FormsOf(Text).Any(form => finding.Signatures.Any(signature => Is(form, FieldsOf(finding, rank, signature))));

    private static string[] FormsOf(string text) => [text, SimGraph.Rules.Routes.Route.WithoutIndex(text)];

    // Fields may contain spaces and '#', so only the expected ones show where the next field or a comment begins.
    private static bool Is(string text, string[] fields)
    {
        ReadOnlySpan<char> rest = Spaced(text);
        foreach (string field in fields)
        {
            if (field.Length == 0 || !rest.StartsWith(Spaced(field), StringComparison.Ordinal))
            {
                return false;
            }

            rest = rest[field.Length..];
            if (!rest.IsEmpty && !char.IsWhiteSpace(rest[0]))
            {
                return false;
            }

            rest = rest.TrimStart();
        }

        return rest is [] or ['#', ..];
    }
}
