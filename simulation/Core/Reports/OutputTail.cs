using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Reports;

/// <summary>The last lines that programs printed, at the end of a violation's message. A report with a story omits them.</summary>
internal static class OutputTail
{
    private const string Heading = "\nThe programs printed, at the end:\n";

    public static string Append(string message, IReadOnlyList<string> lines) =>
        lines.Count == 0 ? message : $"{message}{Heading}{string.Join('\n', lines)}";

    public static Violation Remove(Violation violation) => violation with { Message = violation.Message.Split(Heading, 2)[0] };

    /// <summary>Returns the lines with their heading, or none.</summary>
    public static string[] Of(Violation violation) =>
        violation.Message.IndexOf(Heading, StringComparison.Ordinal) is >= 0 and int at ? violation.Message[(at + 1)..].Split('\n') : [];
}
