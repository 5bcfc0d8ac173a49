using SimGraph.Simulation.TextFiles;

namespace SimGraph.Hosting.Driver.Systems.Compose.Syntax;

/// <summary>Names the mistakes in YAML that are hard to see in an editor, or that come from copying a web page.</summary>
internal static class YamlFlaws
{
    /// <summary>Returns why a line near a syntax error is wrong; null if it shows no such cause.</summary>
    public static string? CauseIn(string? line) => line?.Trim(' ') switch
    {
        null or ['#', ..] => null,
        ['\t', ..] => "this line is indented with a tab, but YAML allows only spaces",
        ['`', '`', '`', ..] => "this line is a fence of Markdown; remove it",
        var text => FindMisplaced(text, isKey: false) is { } letter ? Describe(letter) : null,
    };

    /// <summary>
    /// Returns an invisible character that stands where YAML needs a space or nothing; null if there is none. YAML takes it for a letter,
    /// so that a line indented with no-break spaces becomes a key at the top level.
    /// </summary>
    /// <param name="text">A key or a value without quotes.</param>
    /// <param name="isKey">Whether it is a key, in which such a character is wrong at any place.</param>
    public static char? FindMisplaced(string text, bool isKey)
    {
        for (int i = 0; i < text.Length; i++)
        {
            if (!LookAlikes.IsInvisible(text[i]))
            {
                continue;
            }

            bool isAtEdge = i == 0 || i == text.Length - 1;
            if (isKey || isAtEdge || text.AsSpan(0, i) is "-" or [.., ':' or ' ' or '\n'] || text[i + 1] == '#')
            {
                return text[i];
            }
        }

        return null;
    }

    public static string Describe(char letter) =>
        $"this line has {LookAlikes.NameOf(letter)}; {(char.IsWhiteSpace(letter) ? "replace it with a space" : "remove it")}, "
        + "or put the text in quotes";
}
