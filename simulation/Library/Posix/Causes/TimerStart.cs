using System.Diagnostics;
using SimGraph.Posix.Faults;

namespace SimGraph.Posix.Causes;

/// <summary>The circumstances in which a timer of the runtime was set.</summary>
internal sealed class TimerStart
{
    /// <summary>When the timer was set, or last fired.</summary>
    public TimeSpan At { get; set; }

    /// <summary>The trail with which the work continues after a delay.</summary>
    public required Trail Trail { get; set; }

    /// <summary>The connection of the latest call that the work has begun since.</summary>
    public ConnectionCauses? Call { get; set; }

    /// <summary>Whether the work has called several machines, so that <see cref="Call"/> is not all that it waits for.</summary>
    public bool HasOtherCalls { get; set; }

    /// <summary>The stack that first set the timer, for the report of a leak.</summary>
    public StackTrace? Stack { get; init; }
}
