namespace SimGraph.Hosting.Linux.Files;

/// <summary>The read-only layer below the simulated disk. For a .NET program it is the real file system as it is.</summary>
internal class LowerFiles
{
    public virtual bool Exists(string place) => RealFiles.Exists(MachineFiles.Decode($"/{place}"));

    /// <summary>The target of a symbolic link; null for anything else, and for links that the real system is left to follow.</summary>
    public virtual string? LinkAt(string place) => null;

    /// <summary>The errno for a path that continues after this place; 0 for a folder, or if a later step reports the error.</summary>
    public virtual int CheckFolder(string place) => 0;
}
