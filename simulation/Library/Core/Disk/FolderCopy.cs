namespace SimGraph.Simulation.Disk;

/// <summary>The content that a folder had at one moment. See <see cref="SimulatedDisk.Copy"/>.</summary>
public sealed class FolderCopy
{
    internal FolderCopy(string path, DiskDirectory content) => (Path, Content) = (path, content);

    internal string Path { get; }

    internal DiskDirectory Content { get; }
}
