using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Tests.Simulation;

public sealed class MachineFaultsTests
{
    [Theory]
    [InlineData(Crash, "crash", 1)]
    [InlineData(PowerLossOfAll, "power-loss", 4)]
    [InlineData(StorageOutage, "storage-outage", 1)]
    [InlineData(StopOnHungDisk, "stop", 1)]
    [InlineData(StopWhileStarting, "stop", 1)]
    [InlineData(Suspend, "machine.suspension", 1)]
    [InlineData(OneWayCut, "network.partition.one-way", 1)]
    [InlineData(CutFromPeers, "network.partition.two-way", 3)]
    [InlineData(Split, "network.partition.two-way", 4)]
    [InlineData(Clog, "network.clog", 3)]
    [InlineData(DiskFull, "disk.full", 1)]
    [InlineData(DiskStall, "disk.stall", 1)]
    public void A_fault_is_injected_and_all_machines_run_after_it(MachineFaultKind kind, string counter, long times)
    {
        RunResult result = Play(kind);
        Assert.Null(result.Violation);
        Assert.Equal(times, result.Faults[counter]);
    }

    [Fact]
    public void Only_the_documented_kinds_are_refused()
    {
        IEnumerable<MachineFaultKind> refused = Enum.GetValues<MachineFaultKind>().Where(static kind =>
            Play(kind).Violation?.Message.Contains($"cannot inject the fault {kind}", StringComparison.Ordinal) == true);
        Assert.Equal([StartTwice, Clone, StatError, DeadAddress, OutputStall, Upgrade], refused);
    }

    private static RunResult Play(MachineFaultKind kind) => new World(new WorldOptions { Seed = 1 }).Run(async (world, harness) =>
    {
        var run = new IdleMachines([.. "abcd".Select(name => world.AddMachine($"{name}", new MachineOptions()))]);
        run.Machines.ToList().ForEach(run.Boot);
        await using var scope = new TaskScope(harness.Tasks, "faults");
        MachineFault fault = new(TimeSpan.FromSeconds(1), kind, Machine: 0, Other: 0b0101, TimeSpan.FromSeconds(1));
        new MachineFaults(world, harness, [fault], TimeSpan.FromSeconds(1), run, scope).Start();
        await harness.Clock.DelayAsync(TimeSpan.FromSeconds(5), CancellationToken.None);
        Assert.All(run.Machines, static machine => Assert.True(machine is { IsOn: true, IsPaused: false }));
    });

    private sealed record IdleMachines(IReadOnlyList<Machine> Machines) : IFaultyMachines
    {
        public bool MayLoseDisk(Machine machine) => true;

        public void Boot(Machine machine) =>
            machine.Boot(static (platform, stop) => platform.Clock.DelayAsync(TimeSpan.FromHours(1), stop));
    }
}
