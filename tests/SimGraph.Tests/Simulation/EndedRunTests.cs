using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>A campaign has millions of runs, so none may stay in memory.</summary>
public sealed class EndedRunTests
{
    [Fact]
    public void A_runtime_async_call_that_never_returns_does_not_keep_its_run()
    {
        // The runtime may keep the latest suspended call of the real process.
        WeakReference[] worlds = [.. Enumerable.Range(0, 5).Select(static _ => RunUntilCrash())];
        GC.Collect();
        Assert.InRange(worlds.Count(static world => world.IsAlive), 0, 1);
    }

    [RuntimeAsyncMethodGeneration(true)]
    private static async Task WaitForeverAsync(World world)
    {
        await new TaskCompletionSource().Task;
        GC.KeepAlive(world);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference RunUntilCrash()
    {
        var created = new World(new WorldOptions { Seed = 1 });
        Assert.Null(created.Run(static async (world, _) =>
        {
            Machine machine = world.AddMachine("server", new MachineOptions());
            var waits = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            machine.Boot((_, _) =>
            {
                waits.SetResult();
                return WaitForeverAsync(world);
            });
            await waits.Task;
            machine.Crash();
        }).Violation);
        return new WeakReference(created);
    }
}
