namespace SimGraph.Simulation.Kernel;

/// <summary>How a process ended.</summary>
/// <param name="Kind">The kind of exit.</param>
/// <param name="Failure">The exception that ended the program, for <see cref="ProcessExitKind.Failed"/>.</param>
public sealed record ProcessExit(ProcessExitKind Kind, Exception? Failure = null)
{
    /// <summary>The exit code of a built program, which is 143 after an unhandled SIGTERM. Null after an exception or a crash.</summary>
    public int? Code { get; internal init; }
}
