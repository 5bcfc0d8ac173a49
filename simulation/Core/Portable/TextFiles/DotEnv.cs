using System.Text.RegularExpressions;

namespace SimGraph.Simulation.TextFiles;

/// <summary>Reads a <c>.env</c> file. It skips the lines that it does not understand, as the editors do.</summary>
internal static partial class DotEnv
{
    [GeneratedRegex("""
        ^[ \t]*(export[ \t]+)?(?<name>[\w.:-]+)[ \t]*=
        ( [ \t]*("(?<escaped>(\\.|[^"\\])*)" | '(?<quoted>[^']*)' | `(?<quoted>[^`]*)`)[ \t]*(\#.*)?$ | (?<bare>.*?)([ \t]\#.*)?$ )
        """, RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace | RegexOptions.Multiline)]
    private static partial Regex Assignment();

    /// <param name="text">The content, with line feeds as line breaks.</param>
    public static IEnumerable<(string Name, string Value)> Read(string text) =>
        from match in Assignment().Matches(text)
        let parts = match.Groups
        let unescaped = parts["escaped"].Value.Replace("\\n", "\n", StringComparison.Ordinal)
        select (parts["name"].Value, unescaped + parts["quoted"].Value + parts["bare"].Value.Trim());
}
