using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Finds the faults of a run. Some have only an event, and others only a counter.</summary>
internal static class InjectedFaults
{
    public static bool AreCountedIn(RunResult result) => result.Faults.Any(static kind => kind.Value > 0);

    /// <summary>Whether <see cref="In"/> examines an event.</summary>
    public static bool Needs(TraceRecord happened) => IsFault(happened) || happened.Kind is TraceKind.Boot or TraceKind.StopRequested;

    /// <summary>Returns the events of faults. A stop counts if the machine starts again, unlike those at the end of a run.</summary>
    public static TraceRecord[] In(IReadOnlyList<TraceRecord> events)
    {
        Dictionary<string, long> lastBoots = [];
        foreach (TraceRecord boot in events.Where(static happened => happened.Kind == TraceKind.Boot))
        {
            lastBoots[boot.Machine] = boot.Number;
        }

        return [.. events.Where(happened => IsFault(happened)
            || (happened.Kind == TraceKind.StopRequested && happened.Number < lastBoots.GetValueOrDefault(happened.Machine)))];
    }

    private static bool IsFault(TraceRecord happened) => happened.Kind
        is TraceKind.Fault or TraceKind.Crash or TraceKind.PowerLoss or TraceKind.Pause or TraceKind.ClockJump or TraceKind.Wipe;
}
