using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation.Disk;

public sealed class DiskLockTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_lock_ends_with_its_process(bool losesPower) => DiskLab.Run(1, DiskFaultOptions.None, async machine =>
    {
        Func<IDisk, Task> program = async disk => await disk.LockAsync("lock", CancellationToken.None);
        await (losesPower ? machine.LosePowerAfterAsync(program) : machine.CrashAfterAsync(program));
        await machine.RunAsync(async disk => await (await disk.LockAsync("lock", CancellationToken.None)).DisposeAsync());
        Assert.Equal(["lock"], machine.Disk.Files());
    });

    [Fact]
    public void A_lock_that_outlives_its_program_is_a_leak()
    {
        RunResult result = Worlds.Run(1, async (world, _) =>
        {
            Machine machine = world.AddMachine("m", new MachineOptions());
            await machine.Boot(async (platform, _) => await platform.Disk.LockAsync("lock", CancellationToken.None)).Exited;
        });
        Assert.Equal("leak.outlived-stop", result.Violation?.Name);
    }
}
