namespace SimGraph.Simulation.Kernel;

/// <summary>Unwinds the caller of <c>Environment.Exit</c> or <c>FailFast</c>. As a cancellation, it leaves no failed task behind.</summary>
#pragma warning disable CA1032, CA1064 // No code should create or catch it.
internal sealed class ProcessExitException(string call) : OperationCanceledException($"{call} has ended the process");
