namespace SimGraph.Posix.Files;

/// <summary>The bits of an inotify mask.</summary>
[Flags]
internal enum InotifyMask
{
    None = 0,
    Accessed = 0x1,
    Modified = 0x2,
    Attributes = 0x4,
    ClosedAfterWriting = 0x8,
    ClosedAfterReading = 0x10,
    Opened = 0x20,
    MovedFrom = 0x40,
    MovedTo = 0x80,
    Created = 0x100,
    Deleted = 0x200,
    DeletedSelf = 0x400,
    MovedSelf = 0x800,
    Overflow = 0x4000,
    WatchRemoved = 0x8000,
    OnlyFolder = 0x100_0000,
    NoFollow = 0x200_0000,
    OnlyNew = 0x1000_0000,
    AddToMask = 0x2000_0000,
    IsFolder = 0x4000_0000,
    Once = 1 << 31,
}
