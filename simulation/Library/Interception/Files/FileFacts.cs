using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>What .NET on Linux tells about a path. A link has its own times and length, but the kind and the mode of its target.</summary>
/// <param name="Error">The errno of <c>lstat</c>, or 0.</param>
/// <param name="Own">Its result.</param>
/// <param name="Target">The result of <c>stat</c>; null if that fails.</param>
internal sealed record FileFacts(int Error, NodeStatus Own, NodeStatus? Target)
{
    public const FileAttributes NoAttributes = (FileAttributes)(-1);
    public const int OwnerReads = 0b100_000_000, OwnerWrites = 0b010_000_000;

    private static readonly DateTimeOffset TimeOfMissing = new(DateTime.FromFileTimeUtc(0));

    public bool Exists => Error == 0;

    public bool IsFolder => Target is { Type: NodeStatus.Folder };

    public UnixFileMode Mode => (UnixFileMode)((Target?.Mode & NodeStatus.PermissionBits) ?? -1);

    public DateTimeOffset WrittenAt => TimeOf(Own.WrittenAt);

    public DateTimeOffset AccessedAt => TimeOf(Own.AccessedAt);

    /// <summary>.NET does not ask Linux for the time of the creation.</summary>
    public DateTimeOffset CreatedAt => TimeOf(Own.ChangedAt) is var changed && changed < WrittenAt ? changed : WrittenAt;

    public static FileFacts Of(string path)
    {
        int error = PathCalls.Stat(Path.TrimEndingDirectorySeparator(path), followsLast: false, out NodeStatus own);
        return new(error, own, error != 0 ? null : own.Type == NodeStatus.Link ? FileCalls.StatusOf(path) : own);
    }

    /// <summary>A real handle has the facts of its path, because the real times differ in each clone.</summary>
    public static FileFacts Of(SafeFileHandle handle) =>
        (FileDetours.Find(handle)?.Status ?? (FileDetours.PathOf(handle) is { } path ? FileCalls.StatusOf(path) : null)) is { } status
            ? new(0, status, status) : new(ErrorNumber.NoSuchFile, default, null);

    /// <summary>Throws for each error but that of a missing file.</summary>
    public FileFacts Checked(string path) =>
        Error is 0 or ErrorNumber.NoSuchFile or ErrorNumber.NotDirectory ? this : throw FileCalls.ExceptionOf(Error, path);

    public FileAttributes AttributesOf(string name)
    {
        FileAttributes attributes = (IsFolder ? FileAttributes.Directory : 0) | (name is ['.', ..] ? FileAttributes.Hidden : 0)
            | (Own.Type == NodeStatus.Link ? FileAttributes.ReparsePoint : 0)
            | ((Target?.Mode & (OwnerReads | OwnerWrites)) == OwnerReads ? FileAttributes.ReadOnly : 0);
        return !Exists ? NoAttributes : attributes == 0 ? FileAttributes.Normal : attributes;
    }

    private DateTimeOffset TimeOf(DateTimeOffset? time) => Exists ? time ?? InterceptedRun.Current.World.Options.Start : TimeOfMissing;
}
