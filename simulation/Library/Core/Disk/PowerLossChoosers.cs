namespace SimGraph.Simulation.Disk;

/// <summary>Answers the choices of a power loss according to a <see cref="PowerLossPolicy"/>.</summary>
internal static class PowerLossChoosers
{
    /// <param name="policy">The policy of the disk.</param>
    /// <param name="choose">Makes the choices that the policy leaves open.</param>
    public static DiskChooser Of(PowerLossPolicy policy, DiskChooser choose) => policy switch
    {
        PowerLossPolicy.LosesAll => SimulatedDisk.LoseAll,
        PowerLossPolicy.LosesNothing => SimulatedDisk.LoseNothing,
        PowerLossPolicy.KeepsFirstSector => (what, bound) => KeepFirstSector(choose, what, bound),
        _ => choose,
    };

    // The last fate of a write is the hollow one, and the lowest bit of the lost sectors stands for the first sector.
    private static uint KeepFirstSector(DiskChooser choose, string what, uint bound) => what switch
    {
        "disk.loss.write" => choose(what, bound - 1),
        "disk.loss.sectors" => choose(what, bound) & ~1u,
        _ => choose(what, bound),
    };
}
