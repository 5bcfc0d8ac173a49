using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Linearizability.Formats;

/// <summary>A line of a history without what a terminal or <c>docker compose logs</c> has added to it.</summary>
/// <param name="Text">What the program has written, without color codes.</param>
/// <param name="Container">The name in a prefix such as <c>client-1  | </c>; null if there is none.</param>
internal readonly partial record struct LogLine(string Text, string? Container)
{
    // Control sequences such as colors, titles of windows, and the choice of a character set that `tput sgr0` prints.
    [GeneratedRegex(@"\e(?:\[[0-?]*[ -/]*[@-~]|\][^\a\e{]*(?:\a|\e\\)|\([A-Z])")]
    private static partial Regex TerminalCodes { get; }

    // The name of a container and a bar, and the time if --timestamps was given.
    [GeneratedRegex(@"^(?<container>[A-Za-z][\w.-]*) +\|(?: |$)(?:\d{4}-\d\d-\d\dT[\d:.]+Z )?")]
    private static partial Regex ComposePrefix { get; }

    [GeneratedRegex(@"[-_]\d+$")]
    private static partial Regex ReplicaNumber { get; }

    /// <summary>Whether the container has the number of a replica. Another name may also be a level of a logger, such as INFO.</summary>
    public bool IsOfReplica => Container is not null && ReplicaNumber.IsMatch(Container);

    public static LogLine Of(string line)
    {
        string text = line.Contains('\e', StringComparison.Ordinal) ? TerminalCodes.Replace(line, string.Empty) : line;
        if (text is ['{', ..] || !text.Contains('|', StringComparison.Ordinal) || ComposePrefix.Match(text) is not { Success: true } prefix)
        {
            return new LogLine(text.TrimStart('\uFEFF'), Container: null);
        }

        return new LogLine(text[prefix.Length..].TrimStart('\uFEFF'), prefix.Groups["container"].Value);
    }
}
