namespace SimGraph.Hosting.Model.Servers;

/// <summary>How a standby becomes a primary.</summary>
/// <param name="Command">The shell command that promotes the running standby.</param>
/// <param name="StandbyFileOf">Returns the path of the file that exists as long as a server is a standby.</param>
internal sealed record Failover(string Command, Func<HostedProgram, string> StandbyFileOf);
