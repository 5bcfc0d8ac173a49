namespace SimGraph.Simulation.Disk;

/// <summary>The changes lost to a power loss or a failed flush.</summary>
/// <param name="Names">Name changes that are undone.</param>
/// <param name="Changes">Writes and length changes that are lost entirely.</param>
/// <param name="Torn">Writes that are partly lost.</param>
internal readonly record struct DiskLoss(int Names, int Changes, int Torn)
{
    public static DiskLoss operator +(DiskLoss left, DiskLoss right) =>
        new(left.Names + right.Names, left.Changes + right.Changes, left.Torn + right.Torn);
}
