using System.IO.Hashing;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Conformance;
using Xunit;

namespace SimGraph.Tests.Simulation.Disk;

public sealed partial class DiskFaultTests
{
    [Fact]
    public void Acknowledged_bytes_are_lost_only_if_the_writer_retries_a_failed_flush()
    {
        Assert.InRange(DiskLab.CountSeeds(Seeds, seed => AcknowledgedIsLost(seed, retries: true)), 1, Seeds);
        Assert.Equal(0, DiskLab.CountSeeds(Seeds, seed => AcknowledgedIsLost(seed, retries: false)));
    }

    [Fact]
    public void A_failed_flush_stays_visible_until_power_loss() => DiskLab.Run(1, Strict, async machine =>
    {
        machine.Disk.FailNext(DiskFaultKind.FailedFlush);
        await machine.CrashAfterAsync(async disk =>
        {
            IFile file = await disk.OpenAsync("a");
            await disk.FlushDirectoryAsync("", NoToken);
            await file.WriteAsync(0, 1, 2, 3);
            await DiskExpectations.FailsWithAsync(DiskError.InputOutput, () => file.FlushAsync(NoToken));
            await file.FlushAsync(NoToken);
            Assert.Equal([1, 2, 3], await file.ReadAllAsync());
        });
        Assert.Equal([1, 2, 3], machine.Disk.Peek("a"));
    });

    [Fact]
    public void Bytes_of_an_ignored_flush_are_lost_although_every_call_succeeded() => Counted(
        "disk.ignored-flush", DiskFaultOptions.None, async machine =>
    {
        await machine.RunAsync(disk => disk.PutDurablyAsync("a", [1]));
        machine.Disk.FailNext(DiskFaultKind.IgnoredFlush);
        await machine.LosePowerAfterAsync(async disk =>
        {
            IFile file = await disk.OpenAsync("a");
            await file.WriteAsync(0, 2, 2);
            await file.FlushAsync(NoToken);
            await file.FlushAsync(NoToken);
            Assert.Equal([2, 2], await file.ReadAllAsync());
        });
        Assert.Equal([1], machine.Disk.Peek("a"));
    });

    [Fact]
    public void Names_of_an_ignored_flush_are_lost_although_every_call_succeeded() => Counted(
        "disk.ignored-flush", DiskFaultOptions.None, async machine =>
    {
        machine.Disk.FailNext(DiskFaultKind.IgnoredFlush);
        await machine.LosePowerAfterAsync(async disk =>
        {
            await using IFile file = await disk.OpenAsync("a");
            await disk.FlushDirectoryAsync("", NoToken);
            await disk.FlushDirectoryAsync("", NoToken);
        });
        Assert.Empty(machine.Disk.Files());
    });

    [Fact]
    public void A_store_that_ignores_failed_flushes_loses_acknowledged_bytes_on_a_device_that_fails_each_one()
    {
        byte[] bytes = DiskExpectations.Pattern(20);
        int lost = DiskLab.CountSeeds(Seeds, seed =>
        {
            bool isLost = false;
            Counted("disk.failed-flush", DiskFaultOptions.None, async machine =>
            {
                await machine.RunAsync(disk => disk.PutDurablyAsync("a", [1]));
                machine.Disk.FailFromNowOn(DiskFaultKind.FailedFlush);
                await machine.LosePowerAfterAsync(async disk =>
                {
                    IFile file = await disk.OpenAsync("a");
                    for (int index = 0; index < bytes.Length; index++)
                    {
                        await file.WriteAsync(index, bytes[index]);
                        await DiskExpectations.FailsWithAsync(DiskError.InputOutput, () => file.FlushAsync(NoToken));
                    }
                });
                isLost = !bytes.AsSpan().SequenceEqual(machine.Disk.Peek("a"));
                machine.Disk.Heal();
                await machine.RunAsync(disk => disk.PutDurablyAsync("a", bytes));
            }, seed, bytes.Length);
            return isLost;
        });
        Assert.InRange(lost, 1, Seeds);
    }

    [Fact]
    public void A_failed_flush_of_a_folder_loses_names_although_the_next_one_succeeds()
    {
        int lost = DiskLab.CountSeeds(Seeds, seed =>
        {
            bool missing = false;
            RunResult result = DiskLab.Run(seed, DiskFaultOptions.None, async machine =>
            {
                machine.Disk.FailNext(DiskFaultKind.FailedDirectoryFlush);
                await machine.LosePowerAfterAsync(async disk =>
                {
                    await disk.PutAsync("a", 1);
                    await DiskExpectations.FailsWithAsync(DiskError.InputOutput, () => disk.FlushDirectoryAsync("", NoToken));
                    await disk.FlushDirectoryAsync("", NoToken);
                    Assert.True(await disk.ExistsAsync("a", NoToken));
                });
                missing = machine.Disk.Peek("a") is null;
            });
            Assert.Equal(1, result.Faults["disk.failed-directory-flush"]);
            return missing;
        });
        Assert.InRange(lost, 1, Seeds - 1);
    }

    private static bool AcknowledgedIsLost(ulong seed, bool retries)
    {
        bool acknowledged = false;
        bool lost = false;
        byte[] bytes = DiskExpectations.Pattern(2_000);
        Counted("disk.failed-flush", DiskFaultOptions.None, async machine =>
        {
            machine.Disk.FailNext(DiskFaultKind.FailedFlush);
            await machine.LosePowerAfterAsync(async disk =>
            {
                await using IFile file = await disk.OpenAsync("a");
                await disk.FlushDirectoryAsync("", NoToken);
                await file.WriteAsync(0, bytes);
                await DiskExpectations.FailsWithAsync(DiskError.InputOutput, () => file.FlushAsync(NoToken));
                if (retries)
                {
                    await file.FlushAsync(NoToken);
                    acknowledged = true;
                }
            });
            lost = !bytes.AsSpan().SequenceEqual(machine.Disk.Peek("a"));
        }, seed);
        return acknowledged && lost;
    }
}
