using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Requests.Calls;

/// <summary>A word, a value or a sign in standard SQL.</summary>
/// <param name="Start">Its position in the statement.</param>
/// <param name="Text">Its text, with its quotes. A qualified name, such as <c>u."Email"</c>, is one token.</param>
internal readonly partial record struct SqlToken(int Start, string Text)
{
    public bool IsLiteral => Text is ['\'', ..];

    public bool IsParameter => Text is "?" or ['$', >= '0' and <= '9', ..];

    public bool IsName => Text is [var first, ..] && (char.IsLetter(first) || first is '"' or '_');

    /// <summary>A name without its qualifier and its quotes.</summary>
    public string Name => Text[(Text.LastIndexOf('.') + 1)..].Trim('"');

    // Comments match without the group. So do the prefixes of literals, such as the X of X'00', and casts.
    [GeneratedRegex(
        """--[^\n]*|/\*.*?(?:\*/|\z)|\b(?:[EXNB]|_binary|timestamp|date)\s?(?=')|::\w+"""
            + """|(?<token>'(?>[^']+|'')*'?|(?>(?:"[^"]*"|[\w$@]+)\.?)+|[<>!=]+|\S)""",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Singleline)]
    private static partial Regex Pattern { get; }

    public static SqlToken[] Split(string sql) =>
    [
        .. Pattern.Matches(sql).Where(static match => match.Groups["token"].Success)
            .Select(static match => new SqlToken(match.Index, match.Value)),
    ];

    /// <summary>Whether it is one of some keywords or signs.</summary>
    public bool Is(params ReadOnlySpan<string> words)
    {
        foreach (string word in words)
        {
            if (word.Equals(Text, StringComparison.OrdinalIgnoreCase))
            {
                return true;
            }
        }

        return false;
    }
}
