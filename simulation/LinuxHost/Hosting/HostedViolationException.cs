using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Stories;

namespace SimGraph.Hosting;

/// <summary>
/// Thrown when a run of hosted programs fails. The message has the violation, what led to it, and the command that repeats the run.
/// </summary>
public sealed class HostedViolationException : Exception
{
    internal HostedViolationException(FailureReport shown, ulong seed, string output)
        : base(MessageOf(shown, output)) => (Seed, Violation, Output) = (seed, shown.Run.Violation!.Name, output);

    /// <summary>The seed of the failed run.</summary>
    public ulong Seed { get; }

    /// <summary>The name of the violation, such as <c>hosted.exit-code</c>.</summary>
    public string Violation { get; }

    /// <summary>The output of the programs in the run of <see cref="Seed"/>.</summary>
    public string Output { get; }

    // A run that was killed has lost its events.
    private static string MessageOf(FailureReport shown, string output) =>
        shown.Run.Events.Count > 0 || output.Length == 0 ? $"{shown}"
            : $"{shown}\n\nThe programs printed:\n"
                + string.Join('\n', output.Split('\n').Select(static line => StoryText.Printable(line, int.MaxValue)));
}
