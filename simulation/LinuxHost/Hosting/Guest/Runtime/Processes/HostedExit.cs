using SimGraph.Hosting.Model.Violations;
using SimGraph.Posix.Faults;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>How a hosted program ended.</summary>
/// <param name="Code">The value returned by <c>Main</c> or passed to <c>Environment.Exit</c>; 134 after an unhandled exception.</param>
/// <param name="Failure">The unhandled exception, or null.</param>
internal sealed record HostedExit(int Code, Exception? Failure)
{
    /// <summary>The exit code after an unhandled exception, a failed assertion or <see cref="Environment.FailFast(string)"/>.</summary>
    public const int AbortCode = 134;

    public bool IsAbort => Code == AbortCode;

    /// <summary>The fault that has made the last operation of the exiting thread fail or time out.</summary>
    public FaultMark? Fault { get; init; }

    /// <summary>The resources that the program leaked. Empty unless leak checks are enabled.</summary>
    public IReadOnlyList<LeakedResource> Leftovers { get; init; } = [];
}
