using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>A flipped bit, or another loss on a disk. Only the minority with the lowest ids ever loses data in this way.</summary>
/// <param name="Pause">The time since the previous damage has ended, or since the start.</param>
/// <param name="Kind">What is damaged.</param>
/// <param name="End">How the nodes end before: by a stop, a crash or a power loss.</param>
/// <param name="Ordinal">Selects the node, the file and the bit.</param>
public sealed record PlannedDamage(TimeSpan Pause, DamageKind Kind, MachineFaultKind End, int Ordinal)
{
    internal static PlannedDamage[] Draw(Func<string, int, int> draw)
    {
        MachineFaultKind[] ends = [MachineFaultKind.Stop, MachineFaultKind.Crash, MachineFaultKind.PowerLoss];
        return
        [
            .. Enumerable.Range(0, 1 + draw("damage.count", 3)).Select(_ => new PlannedDamage(
                TimeSpan.FromMilliseconds(draw("damage.pause", 1_500)),
                (DamageKind)draw("damage.kind", Enum.GetValues<DamageKind>().Length),
                ends[draw("damage.end", ends.Length)], draw("damage.ordinal", 1_000_000))),
        ];
    }
}
