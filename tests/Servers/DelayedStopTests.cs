using SimGraph.Hosting;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Servers;

/// <summary>Under random faults, a program whose stop waits for a server that hangs is killed, as a container would be.</summary>
[Collection(ServerRuns.Collection)]
public sealed class DelayedStopTests
{
    [Theory]
    [InlineData("--Tells=http://cache:6379/", null)]
    [InlineData("--Drains=01:00:00", "leak.stop-too-slow")]
    public void Only_a_stop_that_a_fault_holds_up_ends_with_a_kill(string setting, string? violation) =>
        Assert.Equal(violation, ServerRuns.Of(async (world, harness) =>
        {
            ServiceMachine cache = await world.AddAsync(HostedService.Redis("cache"));
            Machine server = world.AddMachine("server", new());
            Incarnation process = server.Boot(new BuiltProgram("Diary", setting));
            await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(2), [server], new() { Kinds = [MachineFaultKind.ClockDrift] });
            cache.Machine.Pause();
            await server.StopAsync(TimeSpan.FromSeconds(10));
            Assert.Equal(ProcessExitKind.Crashed, (await process.Exited).Kind);
        }).Violation?.Name);
}
