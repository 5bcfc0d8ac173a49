using System.Text.RegularExpressions;

namespace SimGraph.Rules.Calls;

/// <summary>A word, a value or a sign in standard SQL.</summary>
/// <param name="Start">Its position in the statement.</param>
/// <param name="Text">Its text, with its quotes. A qualified name, such as <c>u."Email"</c>, is one token.</param>
internal readonly partial record struct SqlToken(int Start, string Text)
{
    private const string Identifier = """(?>(?:"[^"]*")+|[\w$@]+)""";

    public int End => Start + Text.Length;

    public bool IsLiteral => Text is ['\'', ..];

    public bool IsParameter => Text is "?" or ['$', >= '0' and <= '9', ..];

    public bool IsName => Text is [var first, ..] && (char.IsLetter(first) || first is '"' or '_');

    /// <summary>A name without its qualifier and its quotes.</summary>
    public string Name => Text[(Text.LastIndexOf('.') + 1)..].Trim('"');

    [GeneratedRegex(
        """--[^\n]*|/\*.*?(?:\*/|\z)|::\w+|'(?>[^']+|'')*'?|""" + $@"{Identifier}(?:\.{Identifier})*\.?|[<>!=]+|\S",
        RegexOptions.Singleline)]
    private static partial Regex Pattern();

    // A bracket directly after a word, or around a value, belongs to an array of PostgreSQL.
    [GeneratedRegex("""'[^']*'|"[^"]*"|`[^`"]+`|(?<![\w")\]])\[[^\]["'(?]+\]""")]
    private static partial Regex Quoted();

    [GeneratedRegex(Identifier)]
    private static partial Regex Part();

    /// <summary>Turns <c>`name`</c> and <c>[name]</c>, which SQLite accepts, into <c>"name"</c>. No position changes.</summary>
    public static string WithStandardQuotes(string sql) => !sql.AsSpan().ContainsAny('`', '[') ? sql
        : Quoted().Replace(sql, static quoted => quoted.Value is ['`' or '[', .. var name, _] ? $"\"{name}\"" : quoted.Value);

    /// <summary>Omits comments, casts, and the prefixes of literals, such as the X of <c>X'00'</c>.</summary>
    public static SqlToken[] Split(string sql)
    {
        List<SqlToken> tokens = [];
        foreach (ValueMatch match in Pattern().EnumerateMatches(sql))
        {
            var token = new SqlToken(match.Index, sql.Substring(match.Index, match.Length));
            bool isCommentOrCast = token.Text is ['-' or '/' or ':', _, ..];
            bool precedesLiteral = sql.AsSpan(token.End) is ['\'', ..] or [<= ' ', '\'', ..];
            if (!isCommentOrCast && !(precedesLiteral && token.Is("E", "X", "N", "B", "_binary", "timestamp", "date")))
            {
                tokens.Add(token);
            }
        }

        return [.. tokens];
    }

    /// <summary>Returns the qualifiers of a name, and then the name itself, without their quotes.</summary>
    public string[] Parts() => !Text.Contains('.') ? [Name] : [.. Part().Matches(Text).Select(static part => part.Value.Trim('"'))];

    /// <summary>Whether it is one of some keywords or signs.</summary>
    public bool Is(params ReadOnlySpan<string> words)
    {
        foreach (string word in words)
        {
            if (word.Length == Text.Length && word.Equals(Text, StringComparison.OrdinalIgnoreCase))
            {
                return true;
            }
        }

        return false;
    }
}
