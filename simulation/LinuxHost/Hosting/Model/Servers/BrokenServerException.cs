namespace SimGraph.Hosting.Model.Servers;

/// <summary>A server is installed, but cannot start on this machine. The message has the remedy.</summary>
internal sealed class BrokenServerException(string message) : UsageException(message);
