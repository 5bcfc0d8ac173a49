using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>The frames of the tested code that events carry.</summary>
public sealed class EventStackTests
{
    [Fact]
    public void A_flush_has_the_stack_of_its_call_from_the_requested_step()
    {
        (ulong hash, string?[] none) = Run(new WorldOptions { Seed = 1 });
        (ulong allHash, string?[] all) = Run(new WorldOptions { Seed = 1, CaptureStacks = true });
        (_, string?[] late) = Run(new WorldOptions { Seed = 1, CaptureStacks = true, StacksFromStep = 10 });

        Assert.Equal(hash, allHash);
        Assert.All(none, Assert.Null);
        Assert.All(all, static stack => Assert.Matches(@"EventStackTests\.Run \(EventStackTests\.cs:[0-9]+\)$", stack));
        Assert.Equal((null, all[^1]), (late[0], late[^1]));
    }

    private static (ulong Hash, string?[] Stacks) Run(WorldOptions options)
    {
        List<TraceRecord> events = [];
        RunResult result = new World(options with { TraceListener = events.Add }).Run(static async (world, _) =>
            await world.AddMachine("m", new MachineOptions()).Boot(static async (platform, stop) =>
            {
                for (int i = 0; i < 20; i++)
                {
                    await platform.Disk.FlushDirectoryAsync(string.Empty, stop);
                }
            }).Exited);
        return (result.Hash, [.. events.Where(static one => one.Kind == TraceKind.Flush).Select(static one => one.Stack)]);
    }
}
