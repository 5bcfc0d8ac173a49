using System.Globalization;

namespace SimGraph.Simulation.TextFiles;

/// <summary>Names the characters that a web page or a word processor puts into text, and that an editor does not show as wrong.</summary>
internal static class LookAlikes
{
    /// <summary>Whether the character looks like a space or like nothing, but is no space, tab or line feed.</summary>
    public static bool IsInvisible(char letter) => letter is not (' ' or '\t' or '\n') && char.GetUnicodeCategory(letter)
        is UnicodeCategory.SpaceSeparator or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator
        or UnicodeCategory.Format or UnicodeCategory.Control;

    public static bool IsTypographicQuote(char letter) => letter is >= '\u2018' and <= '\u201F';

    /// <summary>Returns, for example, "a no-break space (U+00A0)" for the first such character; null if there is none.</summary>
    public static string? FindIn(ReadOnlySpan<char> text)
    {
        foreach (char letter in text)
        {
            if (IsInvisible(letter) || IsTypographicQuote(letter) || IsTypographicDash(letter))
            {
                return NameOf(letter);
            }
        }

        return null;
    }

    /// <summary>Returns the end of a message about a line that cannot be parsed; empty if the line has no such character.</summary>
    public static string HintFor(ReadOnlySpan<char> line) => FindIn(line) is { } name ? $"; the line has {name}" : string.Empty;

    public static string NameOf(char letter)
    {
        string name = letter switch
        {
            '\u00A0' or '\u2007' or '\u202F' => "a no-break space",
            '\u200B' => "a zero-width space",
            '\u00AD' => "a soft hyphen",
            '\uFEFF' => "a byte order mark",
            '\e' => "the start of a color code",
            _ when IsTypographicQuote(letter) => "a typographic quote",
            _ when IsTypographicDash(letter) => "a typographic dash",
            _ when char.IsWhiteSpace(letter) => "an unusual space",
            _ => "an invisible character",
        };
        return $"{name} ({CodeOf(letter)})";
    }

    /// <summary>Writes each invisible character in the form <c>&lt;U+00A0&gt;</c>.</summary>
    public static string Reveal(string text) =>
        string.Concat(text.Select(static letter => IsInvisible(letter) ? $"<{CodeOf(letter)}>" : $"{letter}"));

    private static bool IsTypographicDash(char letter) => letter is (>= '\u2010' and <= '\u2015') or '\u2212';

    private static string CodeOf(char letter) => string.Create(CultureInfo.InvariantCulture, $"U+{(int)letter:X4}");
}
