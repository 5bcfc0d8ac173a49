
namespace SimGraph.Simulation.Trace.Picture;

/// <summary>What a machine did from one event to another.</summary>
/// <param name="State">What.</param>
/// <param name="From">Number of the event that began it.</param>
/// <param name="To">Number of the event that ended it; <see cref="long.MaxValue"/> if none did.</param>
internal readonly record struct MachineLife(MachineState State, long From, long To)
{
    /// <summary>The life of one machine: where it ran, and where it stood still. In between it was off.</summary>
    public static IReadOnlyList<MachineLife> Of(IEnumerable<TraceRecord> events)
    {
        var lives = new List<MachineLife>();
        (MachineState State, long From)? present = null;
        foreach (TraceRecord record in events)
        {
            MachineState? next = record.Kind switch
            {
                TraceKind.Boot or TraceKind.Resume => MachineState.Runs,
                TraceKind.Pause => MachineState.StandsStill,
                TraceKind.Exit or TraceKind.Abort or TraceKind.Crash or TraceKind.PowerLoss => MachineState.IsOff,
                _ => null,
            };
            if (next is not { } state || (state == MachineState.Runs && record.Kind == TraceKind.Resume && present is null))
            {
                continue;
            }

            if (present is { } past)
            {
                lives.Add(new MachineLife(past.State, past.From, record.Number));
            }

            present = state == MachineState.IsOff ? null : (state, record.Number);
        }

        if (present is { } last)
        {
            lives.Add(new MachineLife(last.State, last.From, long.MaxValue));
        }

        return lives;
    }
}
