using SimGraph.Posix.Faults;

namespace SimGraph.Posix.Causes;

/// <summary>The faults that could reach the code that created an exception, at that moment.</summary>
/// <param name="Exception">The exception.</param>
/// <param name="At">The time of its creation.</param>
/// <param name="Trail">The trail of the creating work.</param>
internal sealed record ExceptionOrigin(Exception Exception, TimeSpan At, Trail Trail)
{
    /// <summary>The fault that has just held the process back, or has told it to stop.</summary>
    public FaultMark? Delay { get; init; }

    /// <summary>The fault that has just made a call fail in any thread of the process.</summary>
    public FaultMark? Error { get; init; }

    /// <summary>The fault that impairs the server whose answer the work has received.</summary>
    public FaultMark? Answer { get; init; }

    /// <summary>The types that have opened connections, each with the fault that impairs its server or its connections, if any.</summary>
    public IReadOnlyList<(Type Client, FaultMark? Fault)> Clients { get; init; } = [];

    /// <summary>The async methods that have lately received the error of a fault, and whether its peer is still unavailable.</summary>
    public IReadOnlyList<(Type Method, FaultMark Fault, bool IsLasting)> Witnesses { get; init; } = [];
}
