using SimGraph.Replication.Backup;
using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.Backup.Taking;
using SimGraph.Replication.Backup.Wire;
using SimGraph.Runtime.Disk;
using SimGraph.Storage.Log;
using SimGraph.Tests.Storage;
using Xunit;

namespace SimGraph.Tests.Replication.Backup;

/// <summary>Continues a backup on a failing disk by three entries, each in its own file.</summary>
public sealed class BackupFaultTests
{
    private const int Added = 3;

    [Fact]
    public async Task Every_error_of_the_disk_is_reported()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 4, after: 2);
        await new EveryDiskCall(sample.Disk, ContinueAsync).AssertErrorsAreReportedAsync();
    }

    [Fact]
    public async Task A_verification_reports_an_error_of_the_disk_as_such_and_not_as_damage()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 4, after: 2);
        var verifying = new EveryDiskCall(
            sample.Disk, static disk => BackupVerification.VerifyAsync(disk, SampleBackup.Folder, CancellationToken.None));
        await verifying.AssertErrorsAreReportedAsync();
    }

    [Fact]
    public async Task A_power_loss_leaves_an_intact_backup_with_the_old_or_the_new_end()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 4, after: 2);
        await new EveryDiskCall(sample.Disk, ContinueAsync).CheckPowerLossesAsync(static async (disk, hasReturned) =>
        {
            ulong end = (await BackupVerification.VerifyAsync(disk, SampleBackup.Folder, CancellationToken.None)).End.Index;
            Assert.Equal(hasReturned || end != 6 ? 6UL + Added : 6, end);
        });
    }

    private static async Task ContinueAsync(IDisk disk)
    {
        var folder = new BackupFolder(disk, SampleBackup.Folder);
        BackupManifest before = await folder.LoadAsync(CancellationToken.None);
        LogEntry[] entries =
        [
            .. Enumerable.Range(1, Added)
                .Select(i => new LogEntry(before.End.Index + (ulong)i, before.End.Term, LogEntryKind.NoOperation, default)),
        ];
        await using var archive = new EntryArchive(folder, before, fileBytesMax: 1);
        await archive.AddAsync(new EntriesAnswer(EntriesOutcome.Found, default, default, entries), CancellationToken.None);
        await folder.PublishAsync(await archive.FlushAsync(CancellationToken.None), CancellationToken.None);
    }
}
