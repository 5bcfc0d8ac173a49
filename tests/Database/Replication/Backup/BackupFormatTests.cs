// Reads golden/backup-*.bin and restored-v1.bin, which an earlier release wrote and which must stay readable. With UPDATE_GOLDEN=1 in the
// environment they are rewritten. Do that only for a new format version, and under new file names.

using FsCheck.Xunit;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.Backup.Restoring;
using SimGraph.Replication.Backup.Wire;
using SimGraph.Replication.Wire;
using SimGraph.Storage.Log;
using SimGraph.Tests.Storage;
using SimGraph.Tests.Storage.Lsm;
using Xunit;

namespace SimGraph.Tests.Replication.Backup;

public sealed class BackupFormatTests
{
    private static readonly RestoreMark Mark = new(IsComplete: true, SampleBackup.Id, new LogPosition(14, 4), "new-ü");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_backup_of_version_1_stays_readable_and_is_still_written_the_same()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 7, after: 9);
        var disk = new MemoryDisk();
        foreach (string path in sample.Disk.Paths)
        {
            string golden = Path.Combine(RepositoryFiles.Golden, $"backup-v1-{Path.GetFileName(path)}.bin");
            if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
            {
                await File.WriteAllBytesAsync(golden, sample.Disk.Get(path), Cancellation);
            }

            disk.Put(path, await File.ReadAllBytesAsync(golden, Cancellation));
            Assert.Equal(disk.Get(path), sample.Disk.Get(path));
        }

        BackupSummary summary = await BackupVerification.VerifyAsync(disk, SampleBackup.Folder, Cancellation);
        Assert.Equal(
            (SampleBackup.Id, SampleBackup.ClusterId, 7UL, 16UL), (summary.Id, summary.ClusterId, summary.Base.Index, summary.End.Index));
        Assert.True(disk.Paths.Count > 3, "the sample has more than one file of entries");
    }

    [Fact]
    public async Task A_manifest_of_version_2_stays_readable_and_is_still_written_the_same()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 7, after: 9);
        BackupManifest manifest = await sample.Files.LoadAsync(Cancellation) with { ClusterUid = 0x1122334455667788 };
        string golden = Path.Combine(RepositoryFiles.Golden, "backup-v2-backup.manifest.bin");
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
        {
            await File.WriteAllBytesAsync(golden, manifest.Encode(), Cancellation);
        }

        byte[] bytes = await File.ReadAllBytesAsync(golden, Cancellation);
        BackupManifest read = BackupManifest.Decode(bytes);
        Assert.Equal((manifest.ClusterUid, manifest.Summarize()), (read.ClusterUid, read.Summarize()));
        Assert.Equal(bytes, manifest.Encode());
        AssertEveryChangeIsRefused(bytes, static damaged => BackupManifest.Decode(damaged));
    }

    [Fact]
    public void An_older_member_reports_no_cluster() => Assert.False(ReleaseAnswer.Decode([]).Cluster.IsKnown);

    [Fact]
    public async Task The_mark_of_a_restore_of_version_1_stays_readable()
    {
        string golden = Path.Combine(RepositoryFiles.Golden, "restored-v1.bin");
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
        {
            await File.WriteAllBytesAsync(golden, Mark.Encode(), Cancellation);
        }

        byte[] bytes = await File.ReadAllBytesAsync(golden, Cancellation);
        Assert.Equal(Mark, RestoreMark.Decode(bytes));
        Assert.Equal(bytes, Mark.Encode());
        AssertEveryChangeIsRefused(bytes, static damaged => RestoreMark.Decode(damaged));
    }

    [Fact, Slow]
    public async Task Every_damaged_byte_and_every_truncation_of_a_backup_is_detected_and_located()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 4, after: 4);
        foreach (string path in sample.Disk.Paths)
        {
            byte[] intact = sample.Disk.Get(path);
            for (int at = 0; at < intact.Length; at++)
            {
                byte[] damaged = [.. intact];
                damaged[at] ^= 0x10;
                await AssertRefusedAsync(sample.Disk, path, damaged);
                await AssertRefusedAsync(sample.Disk, path, intact[..at]);
            }
        }
    }

    [Fact]
    public async Task Bytes_beyond_the_length_in_the_manifest_are_ignored()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 4, after: 4);
        foreach (string path in sample.Disk.Paths.Where(static path => path.EndsWith(".bak", StringComparison.Ordinal)).ToList())
        {
            sample.Disk.Put(path, [.. sample.Disk.Get(path), 1, 2, 3]);
        }

        Assert.Equal(8UL, (await BackupVerification.VerifyAsync(sample.Disk, SampleBackup.Folder, Cancellation)).End.Index);
    }

    [Fact]
    public async Task Intact_files_from_another_backup_are_refused()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 4, after: 4);
        using SampleBackup other = await SampleBackup.CreateAsync(before: 4, after: 4, chunkBytes: 5_000);
        string path = sample.Files.BasePath(4);
        sample.Disk.Put(path, [.. other.Disk.Get(path), .. new byte[1000]]);
        BackupCorruptException refused = await Assert.ThrowsAsync<BackupCorruptException>(
            () => BackupVerification.VerifyAsync(sample.Disk, SampleBackup.Folder, Cancellation));
        Assert.Equal(path, refused.Path);
    }

    [Property(MaxTest = 300)]
    public void Garbage_raises_only_format_errors(byte[] noise, int at, byte with)
    {
        AssertHarmless(noise);
        byte[] manifest = new BackupManifest(
            1, "c", new LogPosition(1, 1), 2, new BackupFileRecord(3, 4), 5,
            [new EntryFileRecord(new LogPosition(1, 1), new LogPosition(9, 2), new BackupFileRecord(6, 7))]).Encode();
        manifest[(int)((uint)at % (uint)manifest.Length)] = with;
        AssertHarmless(Sealed(manifest));
        AssertHarmless(Sealed([.. "SIMGRBKM"u8, 1, 0, 0, 0, .. noise, 0, 0, 0, 0]));
        AssertHarmless(Sealed([.. "SIMGRRST"u8, 1, 0, 0, 0, .. noise, 0, 0, 0, 0]));
    }

    private static byte[] Sealed(byte[] bytes)
    {
        BitConverter.TryWriteBytes(bytes.AsSpan(^sizeof(uint)), FrameFormat.Checksum(bytes.AsSpan(..^sizeof(uint))));
        return bytes;
    }

    private static void AssertHarmless(byte[] bytes)
    {
        foreach (Action decode in (Action[])
        [
            () => BackupManifest.Decode(bytes), () => RestoreMark.Decode(bytes), () => BackupRequest.Decode(bytes),
            () => FrozenAnswer.Decode(bytes), () => ReleaseAnswer.Decode(bytes),
            () => ChunkAnswer.Decode(bytes), () => EntriesAnswer.Decode(bytes, new LogPosition(3, 1)), () => new PairOrder().Check(bytes),
        ])
        {
            try
            {
                decode();
            }
            catch (FormatException)
            {
            }
        }
    }

    private static void AssertEveryChangeIsRefused(byte[] intact, Action<byte[]> decode)
    {
        for (int at = 0; at < intact.Length; at++)
        {
            byte[] damaged = [.. intact];
            damaged[at] ^= 0x10;
            Assert.ThrowsAny<FormatException>(() => decode(damaged));
            Assert.ThrowsAny<FormatException>(() => decode(intact[..at]));
        }
    }

    private static async Task AssertRefusedAsync(MemoryDisk disk, string path, byte[] bytes)
    {
        MemoryDisk copy = disk.Copy();
        copy.Put(path, bytes);
        BackupCorruptException refused = await Assert.ThrowsAsync<BackupCorruptException>(
            () => BackupVerification.VerifyAsync(copy, SampleBackup.Folder, Cancellation));
        Assert.Equal(path, refused.Path);
        Assert.InRange(refused.Offset, 0, bytes.Length);
        Assert.Contains(path, refused.Message, StringComparison.Ordinal);
    }
}
