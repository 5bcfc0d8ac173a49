namespace SimGraph.Soak;

/// <summary>An invalid or impossible request from the user. The message is one line, and perhaps indented details.</summary>
internal sealed class UsageException(string message) : Exception(message);
