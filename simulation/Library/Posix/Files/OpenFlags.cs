namespace SimGraph.Posix.Files;

/// <summary>The flags of <c>open</c> on Linux x64.</summary>
internal static class OpenFlags
{
    public const int WriteOnly = 1;
    public const int ReadWrite = 2;
    public const int AccessMode = 3;
    public const int Create = 0x40;
    public const int Exclusive = 0x80;
    public const int Truncate = 0x200;
    public const int Append = 0x400;
    public const int NonBlocking = 0x800;
    public const int DataSync = 0x1000;
    public const int Direct = 0x4000;
    public const int Folder = 0x1_0000;
    public const int NoFollow = 0x2_0000;
    public const int CloseOnExecute = 0x8_0000;
    public const int PathOnly = 0x20_0000;
    public const int Unnamed = 0x40_0000;

    public static bool CreatesNew(int flags) => (flags & (Create | Exclusive)) == (Create | Exclusive);

    public static bool FollowsLink(int flags) => !CreatesNew(flags) && (flags & NoFollow) == 0;

    public static bool Writes(int flags) => (flags & (AccessMode | Truncate)) != 0;
}
