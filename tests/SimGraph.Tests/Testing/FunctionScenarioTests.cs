using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Testing;

public sealed class FunctionScenarioTests
{
    [Fact]
    public void Watching_for_sweeps_does_not_change_the_triggers_of_a_later_phase()
    {
        static async Task WriteAsync(IPlatform platform, CancellationToken stop)
        {
            await using IFile file = await platform.Disk.OpenAsync("file", FileOpenMode.OpenOrCreate, default);
            while (await platform.Clock.TryDelayAsync(TimeSpan.FromSeconds(1), stop))
            {
                await file.WriteAsync(0, "x"u8.ToArray(), default);
            }
        }

        static async Task PlayAsync(World world, IPlatform harness)
        {
            Machine machine = world.AddMachine("server", new());
            machine.Boot(WriteAsync);
            await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(1.5), machine);
            await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(2), machine);
            await machine.StopAsync(TimeSpan.FromSeconds(9));
        }

        // Each of these triggers selects other sites, so together they react to any change of a site.
        var later = new RandomFaultPlan
        {
            Triggers = [.. Enumerable.Range(0, 200).Select(static number => new TriggeredFault<MachineFaultKind>(
                TimeSpan.Zero, EventTriggers.RareSite(number, onDisk: true), 0, 0, MachineFaultKind.Pause, 0, TimeSpan.FromSeconds(0.1)))],
        };
        var scenario = new FunctionScenario("test", PlayAsync, new());
        ulong HashOf(RunWindows? windows) =>
            scenario.Run(new ScenarioRequest { Seed = 1, Windows = windows }, new RandomFaultPlan { Next = later }).Result.Hash;

        Assert.Equal(HashOf(windows: null), HashOf(new RunWindows(1)));
    }

    [Fact]
    public void The_stack_of_a_leak_ends_at_its_step()
    {
        static Task ForgetTimerAsync(IPlatform platform, CancellationToken stop)
        {
            _ = platform.Clock.CreateTimer(static _ => { }, null, TimeSpan.FromHours(1), Timeout.InfiniteTimeSpan);
            return Task.CompletedTask;
        }

        RunResult result = new World(new WorldOptions { Seed = 1, CaptureStacks = true })
            .Run(static (world, _) => world.AddMachine("server", new()).Boot(ForgetTimerAsync).Exited);

        Assert.Single(result.Violation!.Message.Split('\n'), static line => line.Contains(".cs:", StringComparison.Ordinal));
    }
}
