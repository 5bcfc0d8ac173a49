namespace SimGraph.Simulation.Disk;

/// <summary>Maps the nodes of an original image to their copies in a fork.</summary>
internal sealed class DiskCopies(Dictionary<DiskNode, DiskNode> nodes)
{
    /// <summary>Returns null for a file without a visible or durable name, because changes to such a file can never be observed.</summary>
    internal DiskInode? Of(DiskInode inode) => nodes.TryGetValue(inode, out DiskNode? copy) ? (DiskInode)copy : null;
}
