using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>Older copies, deleted files and large buffers, by hand and by chance.</summary>
public sealed class LossAndBufferFaultTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void A_folder_returns_durably_to_its_copy_and_an_open_file_keeps_its_content() => Run(async (world, _) =>
    {
        Machine machine = world.AddMachine("m", new());
        await machine.Boot(async (platform, _) =>
        {
            await using IFile open = await CreateAsync(platform, "data/inner/a", 1);
            FolderCopy copy = machine.Disk.Copy("data");
            await open.WriteDurablyAsync(0, new byte[] { 2 }, None);
            await (await CreateAsync(platform, "data/b", 3)).DisposeAsync();
            await (await CreateAsync(platform, "other/c", 4)).DisposeAsync();

            machine.Disk.Restore(copy);

            await open.WriteDurablyAsync(1, new byte[] { 5 }, None);
            Assert.Equal(2, open.Length);
        }).Exited;
        machine.PowerLoss();

        Assert.Equal(["data/inner/a", "other/c"], machine.Disk.Files());
        Assert.Equal([1], machine.Disk.Peek("data/inner/a"));
    });

    [Fact]
    public void A_deleted_folder_takes_no_new_file_and_frees_its_space_with_the_last_handle() => Run(async (world, _) =>
    {
        Machine machine = world.AddMachine("m", new());
        await machine.Boot(async (platform, _) =>
        {
            IFile open = await CreateAsync(platform, "log/a", 1);

            Assert.True(machine.Disk.Delete("log"));

            Assert.False(machine.Disk.Delete("log"));
            await open.WriteDurablyAsync(1, new byte[] { 2 }, None);
            await Assert.ThrowsAsync<DiskException>(async () => await platform.Disk.OpenAsync("log/b", FileOpenMode.CreateNew, None));
            Assert.NotEqual(0, machine.Disk.BytesUsed);
            await open.DisposeAsync();
            Assert.Equal(0, machine.Disk.BytesUsed);
        }).Exited;
    });

    [Fact]
    public void A_bloated_link_takes_megabytes_at_once_and_delivers_them_gradually() => Run(async (world, _) =>
    {
        (Machine near, Machine far) = (world.AddMachine("near", new()), world.AddMachine("far", new()));
        world.Network.Bloat(near, far, bytesPerSecond: 1 << 20, 100 * Second);
        var address = new NetworkAddress("far", 1);
        List<TimeSpan> arrivals = [];
        Incarnation reader = far.Boot(async (platform, stop) =>
        {
            await using IListener listener = await platform.Network.ListenAsync(address, stop);
            await using IConnection connection = await listener.AcceptAsync(stop);
            for (byte[] buffer = new byte[1 << 20]; await connection.ReadAsync(buffer, stop) > 0;)
            {
                arrivals.Add(world.Now);
            }
        });
        near.Boot(async (platform, stop) =>
        {
            await platform.Clock.DelayAsync(Second, stop);
            await using IConnection connection = await platform.Network.ConnectAsync(address, stop);
            await connection.WriteAsync(new byte[3 << 20], stop);
            Assert.InRange(world.Now, Second, 1.1 * Second);
        });

        await reader.Exited;

        Assert.InRange(arrivals[0], Second, 1.2 * Second);
        Assert.InRange(arrivals[^1], 4 * Second, 4.2 * Second);
    });

    [Theory]
    [InlineData(MachineFaultKind.Rollback, "disk.rollback", true)]
    [InlineData(MachineFaultKind.DeleteFiles, "disk.deleted", true)]
    [InlineData(MachineFaultKind.Bufferbloat, "network.slow-link", false)]
    public void Random_faults_draw_them_on_request(MachineFaultKind kind, string counter, bool losesData)
    {
        int acknowledged = 0;
        bool hasLost = false;
        RunResult result = Run(async (world, harness) =>
        {
            world.AddMachine("peer", new());
            Machine machine = world.AddMachine("m", new());
            machine.Boot(async (platform, stop) =>
            {
                await using IFile file = await platform.Disk.OpenAsync("counter", FileOpenMode.OpenOrCreate, stop);
                while (await platform.Clock.TryDelayAsync(Second / 20, stop))
                {
                    hasLost |= (machine.Disk.Peek("counter")?.Length ?? 0) < acknowledged;
                    await file.WriteDurablyAsync(file.Length, new byte[1], None);
                    acknowledged++;
                }
            });
            await RandomFaults.RunAsync(world, harness, 20 * Second, [machine], new() { Kinds = [kind] });
            await machine.StopAsync(Second);
        });

        Assert.Contains(counter, result.Faults.Keys);
        Assert.Equal(losesData, hasLost);
    }

    private static async Task<IFile> CreateAsync(IPlatform platform, string path, byte content)
    {
        await platform.Disk.CreateDirectoryAsync(DiskPath.DirectoryOf(path), None);
        IFile file = await platform.Disk.OpenAsync(path, FileOpenMode.CreateNew, None);
        await file.WriteDurablyAsync(0, new[] { content }, None);
        await platform.Disk.FlushDirectoryAsync(DiskPath.DirectoryOf(path), None);
        return file;
    }

    private static RunResult Run(Func<World, IPlatform, Task> scenario)
    {
        RunResult result = Worlds.Run(1, scenario);
        Assert.Null(result.Violation);
        return result;
    }
}
