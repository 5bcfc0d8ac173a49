namespace SimGraph.Hosting.Services;

/// <summary>A command that an operator runs on a separate machine.</summary>
/// <param name="Command">The command, in the format of <see cref="Processes.HostedCommandText"/>.</param>
/// <param name="MustSucceed">Whether the command is repeated until it succeeds.</param>
internal sealed record OperatorJob(string Command, bool MustSucceed);
