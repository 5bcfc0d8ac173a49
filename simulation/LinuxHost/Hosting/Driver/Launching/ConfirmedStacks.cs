using System.Collections.Concurrent;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Launching;

/// <summary>
/// Gives the failures of warm processes the frames that they have in a new process. A warm process inlines methods after many runs, so
/// the signature of one defect would name another method. Thread-safe; it has one entry for each place in the code that fails.
/// </summary>
internal sealed class ConfirmedStacks
{
    private readonly ConcurrentDictionary<(string Check, string? Exception, CodeFrame? Culprit), IReadOnlyList<CodeFrame>> _frames = [];

    /// <summary>Returns null if no new process has confirmed a failure at this place.</summary>
    public RunResult? Restore(RunResult warm)
    {
        if (warm.Violation is not { Frames.Count: > 0 } violation)
        {
            return warm;
        }

        return _frames.TryGetValue(PlaceOf(violation), out IReadOnlyList<CodeFrame>? frames)
            ? warm with { Violation = violation with { Frames = frames } } : null;
    }

    public void Add(RunResult warm, RunResult fresh)
    {
        if (warm.Violation is { } inlined && fresh.Violation is { } complete && inlined.Name == complete.Name)
        {
            _frames.TryAdd(PlaceOf(inlined), complete.Frames);
        }
    }

    private static (string, string?, CodeFrame?) PlaceOf(Violation violation) =>
        (violation.Name, violation.ExceptionType, CodeFrame.CulpritOf(violation.Frames));
}
