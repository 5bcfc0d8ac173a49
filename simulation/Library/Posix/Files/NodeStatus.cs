namespace SimGraph.Posix.Files;

/// <summary>The result of <c>stat</c>. A time that is null stands for the start of the run.</summary>
/// <param name="Mode">The type and the permissions.</param>
/// <param name="Number">The inode number.</param>
/// <param name="Length">In bytes.</param>
internal readonly record struct NodeStatus(int Mode, long Number, long Length)
{
    public const int TypeBits = 0xF000, PermissionBits = 0xFFF, AllPermissions = 0b111_111_111;
    public const int Pipe = 0x1000, Device = 0x2000, Folder = 0x4000, Regular = 0x8000, Link = 0xA000, Socket = 0xC000;

    public int Type => Mode & TypeBits;

    public int Links { get; init; } = 1;

    /// <summary>Null if the node belongs to whichever user asks, as real files and bind mounts do.</summary>
    public (int User, int Group)? Owner { get; init; }

    /// <summary>For a device: 256 times its major number, plus its minor number.</summary>
    public int DeviceNumber { get; init; }

    public DateTimeOffset? AccessedAt { get; init; }

    public DateTimeOffset? WrittenAt { get; init; }

    public DateTimeOffset? ChangedAt { get; init; }
}
