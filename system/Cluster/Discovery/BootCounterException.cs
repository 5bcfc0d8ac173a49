namespace SimGraph.Cluster.Discovery;

/// <summary>The boot counter cannot be read. Guessing a number could let a stale process pass for a new one.</summary>
public sealed class BootCounterException(string message) : Exception(message);
