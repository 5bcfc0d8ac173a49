// Two processes share one disk: each sees the other's changes, and without a lock they destroy each other's data.

using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Conformance;
using Xunit;

namespace SimGraph.Tests.Simulation.Disk;

public sealed class SharedDiskTests
{
    private static readonly CancellationToken NoToken = CancellationToken.None;

    [Fact]
    public void A_lock_excludes_the_other_process_until_its_holder_ends() => OnSharedDisk(async (first, second) =>
    {
        await first.UntilDoneAsync(async disk =>
        {
            await disk.LockAsync("lock", NoToken);
            await disk.PutAsync("a", 1);
        });
        await second.RunAsync(async disk =>
        {
            Assert.Equal([1], await disk.GetAsync("a"));
            await DiskExpectations.FailsWithAsync(DiskError.InUse, async () => await disk.LockAsync("lock", NoToken));
        });
        first.Crash();
        await second.RunAsync(async disk => await (await disk.LockAsync("lock", NoToken)).DisposeAsync());
    });

    [Fact]
    public void A_crash_of_one_process_leaves_the_handles_of_the_other_open() => OnSharedDisk(async (first, second) =>
    {
        await second.UntilDoneAsync(disk => disk.PutAsync("b", 1));
        await first.RunAsync(async disk =>
        {
            await using IAsyncDisposable held = await disk.LockAsync("lock", NoToken);
            await using IFile file = await disk.OpenAsync("a");
            await file.WriteAsync(0, new byte[4_097]);
            await disk.DeleteAsync("a", NoToken);
            second.Crash();
            Assert.Equal(3 * 4_096, first.Disk.BytesUsed);
            await DiskExpectations.FailsWithAsync(DiskError.InUse, async () => await disk.LockAsync("lock", NoToken));
            await file.WriteAsync(0, 7);
            Assert.Equal([7, 0], (await file.ReadAllAsync())[..2]);
        });
        Assert.Equal(4_096, first.Disk.BytesUsed);
    });

    [Fact]
    public void Power_loss_stops_both_processes_and_discards_unflushed_data() => OnSharedDisk(async (first, second) =>
    {
        await first.UntilDoneAsync(disk => disk.PutAsync("a", 1));
        await second.UntilDoneAsync(disk => disk.PutDurablyAsync("b", [2]));
        first.PowerLoss();
        Assert.False(second.IsOn);
        Assert.Empty(first.Disk.Peek("a")!);
        Assert.Equal([2], first.Disk.Peek("b")!);
    });

    [Fact]
    public void Two_owners_of_a_folder_overwrite_each_other_unless_they_lock_it()
    {
        Assert.Equal(1, CountAppended(locks: false));
        Assert.Equal(2, CountAppended(locks: true));
    }

    // Like a log writer, each process reads the file length at startup and appends at that offset.
    private static long CountAppended(bool locks)
    {
        long length = 0;
        OnSharedDisk(async (first, second) =>
        {
            Task<ProcessExit>[] ends =
                [.. new[] { first, second }.Select(machine => machine.Boot((platform, _) => AppendAsync(platform.Disk, locks)).Exited)];
            foreach (Task<ProcessExit> end in ends)
            {
                await end;
            }

            // Restart the process that was refused the lock, as an operator would.
            if (locks)
            {
                await second.RunAsync(disk => AppendAsync(disk, locks));
            }

            length = first.Disk.Peek("log")!.Length;
        });
        return length;
    }

    private static async Task AppendAsync(IDisk disk, bool locks)
    {
        IAsyncDisposable? held = null;
        try
        {
            held = locks ? await disk.LockAsync("lock", NoToken) : null;
        }
        catch (DiskException refused) when (refused.Error == DiskError.InUse)
        {
            return;
        }

        await using (IFile log = await disk.OpenAsync("log"))
        {
            long end = log.Length;
            await disk.FlushDirectoryAsync("", NoToken);
            await log.WriteAsync(end, 1);
        }

        if (held is not null)
        {
            await held.DisposeAsync();
        }
    }

    private static void OnSharedDisk(Func<Machine, Machine, Task> scenario)
    {
        RunResult result = Worlds.Run(1, (world, _) =>
        {
            Machine first = world.AddMachine(
                "first", new MachineOptions { Disk = DiskFaultOptions.None with { PowerLoss = PowerLossPolicy.LosesAll } });
            return scenario(first, world.AddMachine("second", new MachineOptions { SharesDiskOf = first }));
        });
        Assert.Null(result.Violation);
    }
}
