using System.Text;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting;

/// <summary>
/// Thrown when a run of hosted programs fails. The message includes the events, the output of the programs, and the command that reproduces
/// the run.
/// </summary>
public sealed class HostedViolationException : Exception
{
    internal HostedViolationException(Violation violation, ulong seed, IReadOnlyList<string> summary, string output, string command)
        : base(MessageOf(violation, summary, output, command)) => (Seed, Violation, Output) = (seed, violation.Name, output);

    /// <summary>The seed of the failed run.</summary>
    public ulong Seed { get; }

    /// <summary>The name of the violation, such as <c>hosted.exit-code</c>.</summary>
    public string Violation { get; }

    /// <summary>The output of the programs.</summary>
    public string Output { get; }

    private static string MessageOf(Violation violation, IReadOnlyList<string> summary, string output, string command)
    {
        StringBuilder text = new StringBuilder(violation.Name).Append(": ").Append(violation.Message).Append('\n');
        if (summary.Count > 0)
        {
            text.Append("\nWhat happened:\n").AppendJoin('\n', summary).Append('\n');
        }
        else if (output.Length > 0)
        {
            // The run was killed, and its events are lost.
            text.Append("\nThe programs printed:\n").Append(output);
        }

        return text.Append("\nTo see it again:\n  ").Append(command).ToString();
    }
}
