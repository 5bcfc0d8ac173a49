using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>The source lines found in one copy of a program. Reading symbols is slow, so they outlive a run, like the code.</summary>
internal sealed class KnownFrames
{
    /// <summary>By the handle of a method and an offset in its IL.</summary>
    public Dictionary<(nint Method, int Offset), SourceFrame?> Calls { get; } = [];

    /// <summary>By the handle of a state machine's type and its state.</summary>
    public Dictionary<(nint Type, object? State), SourceFrame?> Awaits { get; } = [];
}
