using System.Text.RegularExpressions;

namespace SimGraph.Simulation.TextFiles;

/// <summary>Reads a <c>.env</c> file. The meaning of escapes and of dollar signs depends on the program that the file is for.</summary>
internal static partial class DotEnv
{
    // A colon also separates, but the name of a setting such as Logging:Level=Debug contains one.
    [GeneratedRegex(
        @"^\s*(?:export\s+)?(?:(?<name>[\w.\[\]-]+(?::[\w.\[\]-]+)*)\s*=(?<value>.*)|(?<name>[\w.\[\]-]+)\s*(?::(?<value>.*))?)$")]
    private static partial Regex Assignment();

    [GeneratedRegex(@"\G\s*(?<quote>\S)(?<value>(?:\\.|[^\\])*?)\k<quote>(?<rest>[^\n]*)", RegexOptions.Singleline)]
    private static partial Regex Quoted();

    /// <summary>Returns the variables as the editors of <c>.http</c> files read them, which skip what they do not understand.</summary>
    /// <param name="text">The content, with line feeds as line breaks.</param>
    public static IEnumerable<(string Name, string Value)> Read(string text) =>
        from entry in Parse(text, quotes: "\"'`")
        where entry.Value is not null
        select (entry.Name, entry.Quote switch
        {
            // For the editors, a backslash does not escape a single quote, as in 'C:\logs\'.
            null => entry.Value!.Split([" #", "\t#"], StringSplitOptions.None)[0].Trim() switch
            {
                ['\'', .. var quoted, '\''] => quoted,
                var bare => bare,
            },
            '"' => entry.Value!.Replace("\\n", "\n", StringComparison.Ordinal),
            _ => entry.Value!,
        });

    /// <param name="text">The content, with line feeds as line breaks.</param>
    /// <param name="quotes">The characters that may enclose a value, which may then have several lines.</param>
    public static IEnumerable<Entry> Parse(string text, string quotes)
    {
        string[] lines = text.Split('\n');
        for (int i = 0, start = 0, next = 0; i < lines.Length; start += lines[i++].Length + 1)
        {
            if (i < next || lines[i].TrimStart() is "" or ['#', ..])
            {
                continue;
            }

            Match match = Assignment().Match(lines[i]);
            Group value = match.Groups["value"];
            var entry = new Entry(i + 1, match.Groups["name"].Value, value.Success ? value.Value : null);
            string? problem = match.Success ? null : "this line is not of the form NAME=VALUE";
            if (value.Value.TrimStart() is [var quote, ..] && quotes.Contains(quote))
            {
                Match quoted = Quoted().Match(text, start + value.Index);
                problem = !quoted.Success ? $"the {quote} of this value is not closed"
                    : quoted.Groups["rest"].Value.TrimStart() is "" or ['#', ..] ? null : $"only a comment may follow the closing {quote}";
                int last = i + quoted.ValueSpan.Count('\n');
                (entry, next) = problem is null ? (entry with { Value = quoted.Groups["value"].Value, Quote = quote }, last + 1)
                    : (entry with { Line = last + 1 }, next);
            }

            yield return problem is null ? entry : entry with { Problem = problem + LookAlikes.HintFor(lines[entry.Line - 1]) };
        }
    }

    /// <param name="Line">The number of its first line, or of the line of its problem, from 1.</param>
    /// <param name="Name">The name of the variable.</param>
    /// <param name="Value">The text between the quotes, or else the rest of the line; null if the line has only a name.</param>
    /// <param name="Quote">Null if the value has none.</param>
    /// <param name="Problem">Why the line is malformed; null if it is not.</param>
    internal sealed record Entry(int Line, string Name, string? Value, char? Quote = null, string? Problem = null);
}
