using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class ClockRateTests
{
    [Theory]
    [InlineData(-900_000, 0)]
    [InlineData(0, -900_000)]
    [InlineData(100_000, -37_777)]
    public void A_running_timer_follows_a_change_of_the_rate(int before, int after) => Assert.Null(Worlds.Run(1, async (world, harness) =>
    {
        TimeSpan delay = TimeSpan.FromSeconds(2);
        Machine machine = world.AddMachine("m", new MachineOptions());
        machine.Clock.SetDrift(machine, before);
        Incarnation process = machine.Boot(async (platform, stop) =>
        {
            TimeSpan start = platform.Clock.Elapsed();
            await platform.Clock.DelayAsync(delay, stop);
            Assert.InRange(platform.Clock.Elapsed() - start, delay, delay + TimeSpan.FromMicroseconds(1));
        });
        await harness.Clock.DelayAsync(delay / 2, CancellationToken.None);
        machine.Clock.SetDrift(machine, after);
        await process.Exited;
    }).Violation?.Message);
}
