namespace SimGraph.Simulation.Kernel;

/// <summary>The failure of a process that has ended with an exit code other than 0, or has called <c>FailFast</c>.</summary>
#pragma warning disable CA1032, CA1064 // No code should create or catch it.
internal sealed class ProcessExitException(string call) : Exception($"{call} has ended the process");
