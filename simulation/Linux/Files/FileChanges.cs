namespace SimGraph.Hosting.Linux.Files;

/// <summary>The bits of an inotify mask.</summary>
[Flags]
internal enum FileChanges
{
    None = 0,
    Accessed = 0x1,
    Modified = 0x2,
    Attributes = 0x4,
    MovedFrom = 0x40,
    MovedTo = 0x80,
    Created = 0x100,
    Deleted = 0x200,
    Overflow = 0x4000,
    WatchRemoved = 0x8000,
    AddToMask = 0x2000_0000,
    IsFolder = 0x4000_0000,
}
