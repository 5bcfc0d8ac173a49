using System.Text;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Testing;

/// <summary>The message of a failed test: the violation, the events that led to it, and how to repeat the run.</summary>
internal sealed class FailureText(Violation violation)
{
    private const int LinesMax = 30;

    /// <summary>Namespaces of framework code, whose stack frames do not help to explain a failure.</summary>
    private static readonly string[] Foreign = ["SimGraph.Simulation.", "SimGraph.Runtime.", "System.", "Xunit.", "NUnit.", "Microsoft."];

    public Violation Violation => violation;

    /// <summary>The events that led to the violation, oldest first.</summary>
    public IReadOnlyList<string> Summary { get; init; } = [];

    /// <summary>The smallest plan that fails, as C# code.</summary>
    public string? Plan { get; set; }

    /// <summary>The paths of the run's event log and picture.</summary>
    public string? Files { get; init; }

    /// <summary>The result of the cause search; empty if none was requested.</summary>
    public IReadOnlyList<string> Cause { get; init; } = [];

    /// <summary>The seed, and the command that repeats the run.</summary>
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

    /// <summary>Keeps only the stack frames of the test and of the code under test.</summary>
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
