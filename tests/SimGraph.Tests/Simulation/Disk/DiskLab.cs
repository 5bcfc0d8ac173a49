using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation.Disk;

/// <summary>Helpers for tests that run programs on one machine with a simulated disk.</summary>
internal static class DiskLab
{
    /// <summary>Runs a scenario on a machine with the given disk faults, and asserts that there is no violation.</summary>
    internal static RunResult Run(ulong seed, DiskFaultOptions faults, Func<Machine, Task> scenario)
    {
        RunResult result = Worlds.Run(
            seed, (world, _) => scenario(world.AddMachine("m", new MachineOptions { Disk = faults })));
        Assert.Null(result.Violation);
        return result;
    }

    internal static async Task RunAsync(this Machine machine, Func<IDisk, Task> program)
    {
        ProcessExit exit = await machine.Boot((platform, _) => program(platform.Disk)).Exited;
        Assert.Equal(ProcessExitKind.Returned, exit.Kind);
    }

    internal static async Task LosePowerAfterAsync(this Machine machine, Func<IDisk, Task> program)
    {
        await machine.UntilDoneAsync(program);
        machine.PowerLoss();
    }

    internal static async Task CrashAfterAsync(this Machine machine, Func<IDisk, Task> program)
    {
        await machine.UntilDoneAsync(program);
        machine.Crash();
    }

    internal static int CountSeeds(int seeds, Func<ulong, bool> happened)
    {
        int count = 0;
        for (int seed = 1; seed <= seeds; seed++)
        {
            count += happened((ulong)seed) ? 1 : 0;
        }

        return count;
    }

    /// <summary>Boots a program and waits until it finishes its work. Its process keeps running.</summary>
    internal static Task UntilDoneAsync(this Machine machine, Func<IDisk, Task> program)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        machine.Boot(async (platform, stop) =>
        {
            await program(platform.Disk);
            done.TrySetResult();
            await Worlds.UntilStoppedAsync(stop);
        });
        return done.Task;
    }
}
