
namespace SimGraph.Simulation.Trace.Picture;

/// <summary>An interval in which a machine stayed in one state.</summary>
/// <param name="State">The machine's state.</param>
/// <param name="From">The number of the event that started the interval.</param>
/// <param name="To">The number of the event that ended the interval; <see cref="long.MaxValue"/> if none did.</param>
internal readonly record struct MachineLife(MachineState State, long From, long To)
{
    /// <summary>Returns the intervals in which one machine was running or paused. In the gaps it was off.</summary>
    public static IReadOnlyList<MachineLife> Of(IEnumerable<TraceRecord> events)
    {
        var lives = new List<MachineLife>();
        (MachineState State, long From)? present = null;
        foreach (TraceRecord record in events)
        {
            MachineState? next = record.Kind switch
            {
                TraceKind.Boot or TraceKind.Resume => MachineState.Running,
                TraceKind.Pause => MachineState.Paused,
                TraceKind.Exit or TraceKind.Abort or TraceKind.Crash or TraceKind.PowerLoss => MachineState.Off,
                _ => null,
            };
            if (next is not { } state || (state == MachineState.Running && record.Kind == TraceKind.Resume && present is null))
            {
                continue;
            }

            if (present is { } past)
            {
                lives.Add(new MachineLife(past.State, past.From, record.Number));
            }

            present = state == MachineState.Off ? null : (state, record.Number);
        }

        if (present is { } last)
        {
            lives.Add(new MachineLife(last.State, last.From, long.MaxValue));
        }

        return lives;
    }
}
