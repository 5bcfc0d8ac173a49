using SimGraph.Simulation.Kernel;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Simulation.Faults;

/// <summary>Plays faults on the machines of a scenario, which may derive from it to update its checkers.</summary>
/// <param name="world">The world of the run.</param>
/// <param name="clock">A clock that no fault affects.</param>
/// <param name="peers">Returns the machines that are peers of each other.</param>
/// <param name="stopTimeout">How long a graceful stop may take.</param>
/// <param name="boot">Boots a machine that a fault has ended.</param>
internal class MachineFaultPlayer(
    World world, TimeProvider clock, Func<IReadOnlyList<Machine>> peers, TimeSpan stopTimeout, Action<Machine> boot)
    : FaultPlayer(world, clock)
{
    private const int ClogMillisecondsMax = 2_000;

    protected IReadOnlyList<Machine> Machines => peers();

    /// <summary>Gives a line of a script the meaning that <see cref="MachineFaultKind"/> documents.</summary>
    public virtual Fault Translate(MachineFaultKind kind, Machine machine, TimeSpan duration, int amount = 0, Machine? other = null)
    {
        var fault = new Fault(kind, [machine], duration) { Amount = amount, Others = other is null || other == machine ? [] : [other] };
        return kind switch
        {
            PowerLossOfAll or StorageOutage => fault with { Targets = Machines },
            Partition or OneWayCut => fault with { IsInbound = amount >= 0, IsDetached = fault.Others is [] },
            CutFromPeers => Separate([machine]),
            Split => Separate([.. Machines.Where((_, index) => (amount >> index & 1) == 1)]),
            Clog => Separate([machine]) with { Amount = 1 + Math.Abs(amount % ClogMillisecondsMax), IsDetached = true },
            Bufferbloat => fault with { Others = World.Machines, IsDetached = true },
            Slow => fault with { Amount = 0, IsDetached = true },
            ResetConnections or LoseInFlight or ClockJump or ClockDrift or Starve or FailedDiskCall or SlowDiskCall or DiskFull or DiskStall
                or WriteError or FailedFlush or DeleteFiles => fault with { IsDetached = true },
            _ => fault,
        };

        Fault Separate(Machine[] group) => fault with { Targets = group, Others = [.. Machines.Except(group)] };
    }

    // The network, the disks and the clocks count their own faults.
    protected override Action Begin(Fault fault, Machine machine)
    {
        if (FaultKinds.KeepsOff(fault.Kind) || fault.Kind == Pause || (fault.Kind == StorageOutage && machine == fault.Targets[0]))
        {
            World.CountFault(FaultKinds.NameOf(fault.Kind == PowerLossOfAll ? PowerLoss : fault.Kind));
        }

        return base.Begin(fault, machine);
    }

    protected override Action HoldOff(Fault fault, Machine machine) =>
        Effects.Share(fault, Crash, machine, begin: null, () => BootIfOff(machine));

    protected override Task StopAsync(Machine machine) => machine.StopAsync(stopTimeout);

    protected void BootIfOff(Machine machine)
    {
        if (!machine.IsOn)
        {
            boot(machine);
        }
    }
}
