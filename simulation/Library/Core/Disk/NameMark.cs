namespace SimGraph.Simulation.Disk;

/// <summary>The changes of one folder up to a sequence number.</summary>
internal readonly record struct NameMark(DiskDirectory Folder, long Sequence)
{
    internal void Flush() => Folder.Flush(Sequence);
}
