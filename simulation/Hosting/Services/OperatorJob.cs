namespace SimGraph.Hosting.Services;

/// <summary>A command that an operator runs on a machine of their own.</summary>
/// <param name="Command">As <see cref="Processes.HostedCommandText"/>.</param>
/// <param name="MustSucceed">Whether it is repeated until it does.</param>
internal sealed record OperatorJob(string Command, bool MustSucceed);
