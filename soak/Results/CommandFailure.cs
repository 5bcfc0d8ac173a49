using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Results;

/// <summary>Why a command has not reached its regular end. Findings are results, and no failures in this sense.</summary>
/// <param name="ExitCode">The code with which the command ends.</param>
/// <param name="Message">The cause, as standard error shows it after "simgraph: ".</param>
internal sealed record CommandFailure(int ExitCode, string Message)
{
    /// <summary>What files say until the command ends, and therefore what remains after a kill.</summary>
    public static CommandFailure Unfinished { get; } = new(ExitCodes.Harness, "it is still running, or was killed");

    public static CommandFailure Interrupted { get; } = new(ExitCodes.Interrupted, "interrupted");

    /// <summary>The sentence for result files, without a full stop.</summary>
    public string Reason => $"the command did not finish: {Message.TrimEnd().TrimEnd('.')}";

    public static CommandFailure Of(Exception exception, CancellationToken interrupted)
    {
        if (exception is UsageException or ArtifactException)
        {
            // A message keeps its lines only if it has indented details, such as the errors of a build.
            bool hasDetails = exception.Message.Contains("\n  ", StringComparison.Ordinal);
            return new(ExitCodes.Usage, exception.Message.ReplaceLineEndings(hasDetails ? Environment.NewLine : " "));
        }

        return exception is OperationCanceledException && interrupted.IsCancellationRequested
            ? Interrupted
            : new(ExitCodes.Harness, $"the simulator failed: {exception}");
    }
}
