using System.Text.RegularExpressions;

namespace SimGraph.Rules.Generation;

/// <summary>Builds a text for a simple regular expression, such as <c>ABC-1234</c> for <c>^[A-Z]{3}-\d{4}$</c>.</summary>
internal static partial class PatternSample
{
    private const string Alphabet = "123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0-_.@+#!/: ()$*,";
    private const int RepetitionsMax = 64;

    // A group, a class, an escape or a character, with its quantifier.
    [GeneratedRegex("""
        (?<atom>\((?>\\.|\[(\\.|[^\]])*\]|[^()]|(?<open>\()|(?<-open>\)))*(?(open)(?!))\)|\[(\\.|[^\]])*\]|\\[pP]\{\w+\}|\\.|.)
        ((?<sign>[*+?])\??|\{(?<count>\d{1,4})(,\d*)?\})?
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Piece();

    [GeneratedRegex(@"^\?(:|<\w+>)")]
    private static partial Regex GroupName();

    /// <summary>Takes the first of alternatives, and ignores lookarounds. So the result may not match.</summary>
    public static string Of(string pattern) => string.Concat(
        from piece in Piece().Matches(pattern).TakeWhile(static piece => piece.Value != "|")
        from round in Enumerable.Range(0, CountOf(piece))
        select OfAtom(piece.Groups["atom"].Value, round));

    /// <summary>Returns true if the pattern cannot be checked in linear time.</summary>
    public static bool MayMatch(string text, string pattern)
    {
        try
        {
            return Regex.IsMatch(text, pattern, RegexOptions.NonBacktracking);
        }
        catch (Exception exception) when (exception is ArgumentException or NotSupportedException)
        {
            return true;
        }
    }

    private static int CountOf(Match piece) => piece.Groups["sign"].Value switch
    {
        "+" => 3,
        "*" or "?" => 0,
        _ => int.TryParse(piece.Groups["count"].Value, out int count) ? Math.Min(count, RepetitionsMax) : 1,
    };

    private static string OfAtom(string atom, int round)
    {
        if (atom is ['(', .. var inner, ')'])
        {
            return GroupName().Replace(inner, string.Empty) is [not '?', ..] content ? Of(content) : string.Empty;
        }

        string[] fitting = [.. Alphabet.Select(static letter => $"{letter}").Where(letter => MayMatch(letter, $"^{atom}$"))];
        return fitting is [] ? string.Empty : fitting[round % fitting.Length];
    }
}
