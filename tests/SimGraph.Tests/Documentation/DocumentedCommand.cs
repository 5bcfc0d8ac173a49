using System.Text;

namespace SimGraph.Tests.Documentation;

/// <summary>Extracts <c>simgraph</c> command lines from the code on a documentation page.</summary>
internal static class DocumentedCommand
{
    private static readonly string[] Prefixes = ["simgraph ", "./simgraph ", "dotnet run -c Release --project soak -- "];
    private static readonly string[] ToolsPrefixes = ["simgraph-tools ", "dotnet run -c Release --project tests/Tools -- "];

    /// <summary>Returns the arguments, or null if the line runs another program.</summary>
    public static string[]? ArgumentsOf(string line) => ArgumentsAfter(Prefixes, line);

    /// <summary>The same for <c>simgraph-tools</c>.</summary>
    public static string[]? ToolsArgumentsOf(string line) => ArgumentsAfter(ToolsPrefixes, line);

    private static string[]? ArgumentsAfter(string[] prefixes, string line)
    {
        string? beginning = prefixes.FirstOrDefault(beginning => line.StartsWith(beginning, StringComparison.Ordinal));
        return beginning is null ? null : [.. Words(line[beginning.Length..])];
    }

    /// <summary>
    /// Splits the line like a shell, stopping at a comment, pipe or redirection. For a synopsis, picks the first alternative and includes
    /// the optional parts.
    /// </summary>
    private static IEnumerable<string> Words(string line)
    {
        var word = new StringBuilder();
        bool isQuoted = false;
        bool hasQuotes = false;
        foreach (char character in $"{line} ")
        {
            if (character == '"')
            {
                isQuoted = !isQuoted;
                hasQuotes = true;
            }
            else if (isQuoted || character != ' ')
            {
                word.Append(character);
            }
            else if (word.Length > 0)
            {
                if (!hasQuotes && word[0] is '#' or '|' or '>' or '&')
                {
                    yield break;
                }

                yield return hasQuotes ? word.ToString() : word.ToString().Trim('[', ']').Split('|')[0];
                word.Clear();
                hasQuotes = false;
            }
        }
    }
}
