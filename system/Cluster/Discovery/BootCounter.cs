// Counts this node's boots on its own disk; the count is the epoch that distinguishes them. It is incremented durably before the node sends
// anything, so no two processes on one disk ever share a number. A new file is written and renamed over the old one; a crash leaves one of
// the two, and either is lower than the next number handed out. A damaged file is refused, so that the operator learns of the damage.
//
// Format, little-endian: magic "SGB1", epoch u64, XxHash3 of both u64.

using System.Buffers.Binary;
using System.IO.Hashing;
using SimGraph.Runtime.Disk;
using SimGraph.Storage;

namespace SimGraph.Cluster.Discovery;

/// <summary>The persisted boot counter.</summary>
public static class BootCounter
{
    private const string Name = "boots";
    private const uint Magic = 0x31424753;
    private const int Length = sizeof(uint) + sizeof(ulong) + sizeof(ulong);

    /// <summary>Counts one more boot, durably, and returns the number; 1 on an empty disk.</summary>
    /// <exception cref="BootCounterException">The counter is damaged.</exception>
    /// <exception cref="DiskException">The device failed.</exception>
    public static Task<ulong> NextAsync(IDisk disk, string folder, CancellationToken cancellationToken) =>
        NextAboveAsync(disk, folder, 0, cancellationToken);

    /// <summary>Like <see cref="NextAsync"/>, but the number is also above one that this node has used on another disk.</summary>
    /// <exception cref="BootCounterException">The counter is damaged.</exception>
    /// <exception cref="DiskException">The device failed.</exception>
    public static async Task<ulong> NextAboveAsync(IDisk disk, string folder, ulong used, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(disk);
        await disk.CreateDirectoryAsync(folder, cancellationToken);
        string path = $"{folder}/{Name}";
        ulong epoch = checked(Math.Max(used, await ReadAsync(disk, path, cancellationToken)) + 1);
        byte[] content = new byte[Length];
        BinaryPrimitives.WriteUInt32LittleEndian(content, Magic);
        BinaryPrimitives.WriteUInt64LittleEndian(content.AsSpan(4), epoch);
        BinaryPrimitives.WriteUInt64LittleEndian(content.AsSpan(12), XxHash3.HashToUInt64(content.AsSpan(0, 12)));
        await SmallFile.ReplaceAsync(disk, path, content, cancellationToken);
        return epoch;
    }

    private static async Task<ulong> ReadAsync(IDisk disk, string path, CancellationToken cancellationToken)
    {
        if (await SmallFile.ReadAsync(disk, path, Length, cancellationToken) is not { } stored)
        {
            return 0;
        }

        ReadOnlySpan<byte> content = stored.Span;
        if (content.Length != Length
            || BinaryPrimitives.ReadUInt32LittleEndian(content) != Magic
            || BinaryPrimitives.ReadUInt64LittleEndian(content[12..]) != XxHash3.HashToUInt64(content[..12]))
        {
            throw new BootCounterException(
                $"the boot counter '{path}' is damaged: delete it, and the node learns its number from the other members");
        }

        return BinaryPrimitives.ReadUInt64LittleEndian(content[4..]);
    }
}
