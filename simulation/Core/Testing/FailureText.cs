using System.Text;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Testing;

/// <summary>The message of a failed test: what did not hold, what led to it, and how to repeat the run.</summary>
internal sealed class FailureText(Violation violation)
{
    private const int LinesMax = 30;

    /// <summary>Code that stands between the test and what it calls, and has nothing to tell about the failure.</summary>
    private static readonly string[] Foreign = ["SimGraph.Simulation.", "SimGraph.Runtime.", "System.", "Xunit.", "NUnit.", "Microsoft."];

    public Violation Violation => violation;

    /// <summary>What led to it, oldest first.</summary>
    public IReadOnlyList<string> Summary { get; init; } = [];

    /// <summary>The smallest plan that fails, as C# code.</summary>
    public string? Plan { get; set; }

    /// <summary>Where the event log and the picture of the run are.</summary>
    public string? Files { get; init; }

    /// <summary>What the failure needs, if that was asked for.</summary>
    public IReadOnlyList<string> Cause { get; init; } = [];

    /// <summary>The seed and the command.</summary>
    public string Repeat { get; set; } = string.Empty;

    public override string ToString()
    {
        var text = new StringBuilder();
        string[] lines = [.. violation.Message.ReplaceLineEndings("\n").Split('\n').Where(IsOfInterest).Distinct()];
        text.Append(violation.Name).Append(": ").AppendJoin('\n', lines.Take(LinesMax)).Append('\n');
        if (Summary.Count > 0)
        {
            text.Append(Plan is null ? "\nWhat happened:\n" : "\nWhat happened, with the smallest plan that still fails:\n")
                .AppendJoin('\n', Summary).Append('\n');
        }

        if (Plan is not null)
        {
            text.Append("\nThe plan:\n  ").Append(Plan.Trim().Replace("\n", "\n  ", StringComparison.Ordinal)).Append('\n');
        }

        if (Cause.Count > 0)
        {
            text.Append('\n').AppendJoin('\n', Cause).Append('\n');
        }

        if (Files is not null)
        {
            text.Append('\n').Append(Files).Append('\n');
        }

        return text.Append('\n').Append(Repeat).ToString();
    }

    /// <summary>Of a stack only the lines of the test and of what it tests.</summary>
    private static bool IsOfInterest(string line)
    {
        ReadOnlySpan<char> trimmed = line.AsSpan().Trim();
        if (!trimmed.StartsWith("at ", StringComparison.Ordinal))
        {
            return trimmed.Length > 0 && !trimmed.StartsWith("--- End of stack trace", StringComparison.Ordinal);
        }

        foreach (string foreign in Foreign)
        {
            if (trimmed[3..].StartsWith(foreign, StringComparison.Ordinal))
            {
                return false;
            }
        }

        return trimmed.Contains(":line ", StringComparison.Ordinal);
    }
}
