using SimGraph.Hosting;
using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix.Sockets;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class SystemMachinesTests
{
    [Fact]
    public void A_server_that_joins_a_run_is_named_and_supervised_like_the_others()
    {
        using var folder = new TemporaryFolder();
        var system = new HostedSystem([new("tests", ProgramNamed("tests.dll"))], "tests") { PowerLoss = PowerLossPolicy.KeepsFirstSector };
        var cache = new HostedService("cache", ProgramNamed("redis-server")) { Image = "redis", Aliases = ["sessions"] };
        List<string> started = [];
        RunResult result = new World(new WorldOptions { Seed = 1 }).Run(async (world, harness) =>
        {
            await using var restarts = new TaskScope(harness.Tasks, "restart");
            var machines = new SystemMachines(system, world, harness.Clock, restarts, Boot);
            var names = new ServiceNames(machines);
            machines.Start(machines.All[0]);
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);

            Machine added = Assert.Single(machines.Add(cache));
            Assert.Empty(names.Resolve(machines.All[0], "sessions"));
            machines.Start(added);
            Assert.Equal([MachineAddresses.Of(added)], names.Resolve(machines.All[0], "sessions"));
            Assert.NotNull(machines.ReplicaOf(added).Server);
            Assert.Equal(system.PowerLoss, added.Disk.Faults.PowerLoss);

            added.Crash();
            machines.RecoverAll();
            Assert.Same(added.Disk, machines.StartCopy(added).Disk);
            Assert.Equal("there are two services named 'cache'", Assert.ThrowsAny<FormatException>(() => machines.Add(cache)).Message);
        });
        Assert.Null(result.Violation);
        Assert.Equal(["tests tests.dll", "cache redis-server", "cache redis-server", "cache-copy1 redis-server"], started);

        HostedProgram ProgramNamed(string name)
        {
            File.WriteAllBytes(Path.Join(folder.Path, name), []);
            return new HostedProgram(Path.Join(folder.Path, name));
        }

        Incarnation Boot(Machine machine, HostedCommand command)
        {
            started.Add($"{machine.Name} {Path.GetFileName(command.Program)}");
            return machine.Boot(static (platform, stop) => platform.Clock.DelayAsync(TimeSpan.FromHours(1), stop));
        }
    }
}
