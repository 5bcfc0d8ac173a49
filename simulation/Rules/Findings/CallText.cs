using System.Text.RegularExpressions;
using SimGraph.Simulation.Reports.Stories;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Findings;

// An ellipsis only replaces whole tokens, and each bracket that remains is closed, so the result still reads as a statement. The least
// useful parts go first: lists of columns, long values, single assignments, and at last the end.
/// <summary>Shortens the text of a call or of its answer.</summary>
/// <param name="focus">The tables and columns whose statements and values are kept the longest.</param>
internal sealed partial class CallText(params string[] focus)
{
    private const int StatementLengthMin = 30, PartLengthMin = 12;
    private const string Gap = "…", Opening = "([{", Closing = ")]}";

    // An apostrophe within a word begins no literal. A quote may lack its end, because a recorded text has a limit too.
    private const string Quoted = """(?<!\w\w)'(?>[^']+|'')*'?|"(?>[^"\\]+|\\.)*"?""";

    [GeneratedRegex($@"(?>{Quoted}|[^\s,;/?&()\[\]{{}}])+|\S")]
    private static partial Regex Token();

    [GeneratedRegex($@"(?=[^\s;])(?>{Quoted}|[^;])+")]
    private static partial Regex Statement();

    [GeneratedRegex($@"(?<=\bSELECT )(?>{Quoted}|[^()]|(?<open>\()|(?<-open>\)))+?(?(open)(?!))(?= FROM )"
        + @"|(?<=\bINSERT INTO \S+ \()[^()]+(?=\) VALUES)")]
    private static partial Regex Columns();

    [GeneratedRegex(Quoted)]
    private static partial Regex Literal();

    [GeneratedRegex($@"(?<=, )[\w""]+ = (?>{Quoted}|[^\s,()])+(?=[,)]| WHERE |$)|(?<=\(|SET )[\w""]+ = (?>{Quoted}|[^\s,()])+(?=, )")]
    private static partial Regex Assignment();

    [GeneratedRegex("…(?:[,;]? …)+")]
    private static partial Regex Gaps();

    [GeneratedRegex("(?<=')[0-9a-f]{8}(-[0-9a-f]{4}){4}(?=[0-9a-f]{8}')", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex StartOfGuid();

    public string Shorten(string text, int lengthMax = 140)
    {
        // A GUID looks as it does in the key of a row.
        text = StoryText.Printable(StartOfGuid().Replace(SafeText.Of(text), Gap), int.MaxValue);
        if (text.Length <= lengthMax)
        {
            return text;
        }

        // The limit of the recorded text may have split its last token.
        text = text is [.., not ' ', '.', '.', '.'] ? Cut(text, text.Length - 1) : text;
        text = text.Replace("... FROM ", $"{Gap} FROM ", StringComparison.Ordinal);
        string[] statements = [.. Statement().Matches(text).Select(static one => one.Value.TrimEnd())];
        statements = statements.Any(IsInFocus) ? Array.ConvertAll(statements, one => IsInFocus(one) ? one : Gap) : statements;
        ILookup<bool, string> isLong = statements.ToLookup(static one => one.Length > StatementLengthMin);
        int room = lengthMax + 2 - (2 * statements.Length) - isLong[false].Sum(static one => one.Length);
        int share = Math.Max(StatementLengthMin, room / Math.Max(1, isLong[true].Count()));
        return Cut(Gaps().Replace(string.Join("; ", statements.Select(one => Reduce(one, share))), Gap), lengthMax);
    }

    public bool IsInFocus(string text) =>
        text.Split(' ', '.', '(', ')', ',', '"', '`').Intersect(focus, StringComparer.OrdinalIgnoreCase).Any();

    private static string Cut(string text, int lengthMax)
    {
        string best = Gap, open = string.Empty;
        foreach (Match token in text.Length <= lengthMax ? [] : Token().Matches(text).SkipLast(1))
        {
            int opened = token.Length == 1 ? Opening.IndexOf(token.Value[0]) : -1;
            open = opened >= 0 ? Closing[opened] + open : open.StartsWith(token.Value, StringComparison.Ordinal) ? open[1..] : open;
            string cut = Gaps().Replace($"{text[..(token.Index + token.Length)]}{(opened >= 0 ? null : " ")}{Gap}", Gap) + open;
            best = cut.Length <= lengthMax ? cut : best;
        }

        return text.Length <= lengthMax ? text : best;
    }

    private string Reduce(string text, int lengthMax)
    {
        Omit(Columns(), static list => list.Length < PartLengthMin ? list : Gap);
        Omit(Literal(), static value => value is ['\'', ..] && value.Length > 2 * PartLengthMin ? $"'{Gap}'" : value);
        Omit(Assignment(), assignment => IsInFocus(assignment) ? assignment : Gap);
        return Cut(Gaps().Replace(text, Gap), lengthMax);

        void Omit(Regex parts, Func<string, string> shorten)
        {
            foreach (Match part in parts.Matches(text).Reverse().TakeWhile(_ => Gaps().Replace(text, Gap).Length > lengthMax))
            {
                text = text[..part.Index] + shorten(part.Value) + text[(part.Index + part.Length)..];
            }
        }
    }
}
