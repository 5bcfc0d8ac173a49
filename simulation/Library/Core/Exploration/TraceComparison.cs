using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration;

/// <summary>Compares a run, as it executes, with the recorded events of another run.</summary>
/// <param name="expected">The other run's events.</param>
/// <param name="found">Cancelled at the first difference.</param>
internal sealed class TraceComparison(IReadOnlyList<TraceRecord> expected, CancellationTokenSource found)
{
    private int _compared;

    /// <summary>Position of the first difference; null while there is none.</summary>
    public int? Position { get; private set; }

    /// <summary>The event that occurred instead of the expected one; null if the run ended early.</summary>
    public TraceRecord? Instead { get; private set; }

    /// <summary>The call stack at the differing event.</summary>
    public string Stack { get; private set; } = string.Empty;

    public void Add(TraceRecord happened)
    {
        if (Position is not null || (_compared < expected.Count && IsSame(expected[_compared], happened)))
        {
            _compared++;
            return;
        }

        Position = _compared;
        Instead = happened;
        Stack = CallSites.Capture();
        found.Cancel();
    }

    /// <summary>Called when the run has ended.</summary>
    public void End()
    {
        if (Position is null && _compared < expected.Count)
        {
            Position = _compared;
        }
    }

    private static bool IsSame(TraceRecord left, TraceRecord right) => left.WithoutDetails() == right.WithoutDetails();
}
