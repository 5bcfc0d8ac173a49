using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties;

/// <summary>Faults of one server that last until the other machines have made progress without it.</summary>
/// <param name="Faults">The faults. They leave the server no time to serve clients.</param>
/// <param name="Server">Selects one of the servers that the others do not need.</param>
public sealed record ServerOutage(LastingFaults Faults, int Server)
{
    /// <summary>Draws an outage for half of the runs: one fault that never ends, or two that follow each other without a pause.</summary>
    internal static ServerOutage? Draw(Func<string, int, int> draw)
    {
        MachineFaultKind[] kinds = [Crash, PowerLoss, Pause, CutOff];
        if (draw("outage", 2) == 0)
        {
            return null;
        }

        MachineFaultKind Kind() => kinds[draw("outage.kind", kinds.Length)];
        LastingFaults faults = draw("outage.repeats", 3) == 1
            ? new() { Kinds = [Kind(), Kind()], Duration = TimeSpan.FromSeconds(3 + draw("outage.duration", 5)) }
            : new() { Kinds = [Kind()] };
        return new ServerOutage(faults, draw("outage.server", 60));
    }

    /// <summary>Returns the faulty server, or none if every server is needed.</summary>
    internal Machine[] Among(IReadOnlyList<Machine> spare) => spare.Count == 0 ? [] : [spare[Server % spare.Count]];
}
