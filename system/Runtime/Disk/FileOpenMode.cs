namespace SimGraph.Runtime.Disk;

/// <summary>What <see cref="IDisk.OpenAsync"/> does when the file exists or does not.</summary>
public enum FileOpenMode
{
    /// <summary>Opens an existing file; fails with <see cref="DiskError.NotFound"/> if it does not exist.</summary>
    Existing,

    /// <summary>Creates a new file; fails with <see cref="DiskError.AlreadyExists"/> if it exists.</summary>
    CreateNew,

    /// <summary>Opens the file, or creates an empty one if it does not exist.</summary>
    OpenOrCreate,
}
