using Microsoft.Extensions.Logging;

namespace SimGraph.Simulation.Trace;

/// <summary>One recorded event.</summary>
/// <param name="Number">Position in the trace; the first is 1.</param>
/// <param name="Cause">Number of the event that led to it; 0 for none.</param>
/// <param name="At">Virtual time.</param>
/// <param name="Step">The scheduler's step.</param>
/// <param name="Machine">The machine's name.</param>
/// <param name="Task">Path of the running task; null during a timed event.</param>
/// <param name="Kind">The kind of event.</param>
/// <param name="First">The first numeric argument, whose meaning depends on the kind.</param>
/// <param name="Second">The second numeric argument.</param>
/// <param name="Text">Optional details for display.</param>
public sealed record TraceRecord(
    long Number, long Cause, TimeSpan At, long Step, string Machine, string? Task, TraceKind Kind, long First, long Second, string? Text)
{
    /// <summary>The bytes of a send, or those that were encrypted. They are Latin-1 characters, so that records compare by value.</summary>
    internal string? Payload { get; init; }

    /// <summary>For a send, whether it comes from the end that accepted the connection. Both ends may be on one machine.</summary>
    internal bool IsFromServer { get; init; }

    /// <summary>The stack frames of the tested code, one on each line, if they were captured.</summary>
    internal string? Stack { get; init; }

    /// <summary>The level of a note that a logger has written; otherwise null.</summary>
    internal LogLevel? Level { get; init; }

    /// <summary>Null unless the scenario writes its own story.</summary>
    internal Headline? Headline { get; init; }

    /// <summary>Removes what is only for display. It may differ between equal runs: ciphertext does, and so do inlined frames.</summary>
    internal TraceRecord WithoutDetails() => this with { Text = null, Payload = null, Stack = null, Headline = null };
}
