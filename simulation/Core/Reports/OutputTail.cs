namespace SimGraph.Simulation.Reports;

/// <summary>The last lines that programs printed, at the end of a violation's message. A <see cref="FailureReport"/> omits them.</summary>
internal static class OutputTail
{
    public const string Heading = "The programs printed, at the end:";

    public static string Append(string message, IReadOnlyList<string> lines) =>
        lines.Count == 0 ? message : string.Join('\n', [message, Heading, .. lines]);

    /// <summary>Returns the lines with their heading, or none.</summary>
    public static IEnumerable<string> Of(string message) => message.Split('\n').SkipWhile(static line => line != Heading);
}
