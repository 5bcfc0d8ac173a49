// A program may end on an error of its disk, since it often cannot know what has been written. So from its first failed call, the
// exceptions of a process are no violations, and if it ends, it restarts as under a supervisor. The next process has no such excuse: it
// must cope with what the failed call has left in the files.

using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Simulation.Faults;

/// <summary>Plays the faults of <see cref="RandomFaults"/>, and restarts the programs that end because of a disk error.</summary>
internal sealed class RandomFaultPlayer(World world, TimeProvider clock, IReadOnlyList<Machine> machines, TimeSpan? longestOutage)
    : MachineFaultPlayer(world, clock, () => machines, stopTimeout: default, static machine => machine.Restart())
{
    private const int WindowBytes = 64 * 1024;

    private static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(1);

    private bool _hasHealed;

    public override Fault Translate(MachineFaultKind kind, Machine machine, TimeSpan duration, int amount = 0, Machine? other = null)
    {
        // Sweeps have durations of their own.
        duration = duration > longestOutage ? longestOutage.Value : duration;
        Fault fault = base.Translate(kind, machine, duration, amount, other);
        Machine[] peers = [.. World.Machines.Where(peer => peer != machine)];
        peers = peers is [] ? [] : [peers[Math.Abs(amount % peers.Length)]];

        // The amount is a random number, whose parts select the peer, the direction and the size.
        (int sign, int size) = (amount / 100 % 2 == 0 ? 1 : -1, Math.Abs(amount / 200));
        return kind switch
        {
            Clog => fault with { Others = World.Machines, Amount = Math.Max(1, (int)duration.TotalMilliseconds) },
            Partition or OneWayCut when peers is [_, ..] => fault with { Others = peers, IsInbound = sign > 0, IsDetached = false },

            // What waits for the link at the end of the fault must not be late for much longer.
            Slow => fault with { Others = peers, Amount = (int)(WindowBytes / Math.Max(duration.TotalSeconds, 0.1)) + 1 },

            // The clock is put right at the end: from up to a minute, or from up to 0.64 %.
            ClockJump => fault with { Amount = sign * (100 << (size % 10)), IsDetached = false },
            ClockDrift => fault with { Amount = sign * (100 << (size % 7)), IsDetached = false },

            // The machine gets no other fault meanwhile. A stop on a stalled disk could not keep its time limit.
            _ when FaultKinds.IsOfDisk(kind) => fault with { IsDetached = false },
            _ => fault,
        };
    }

    public override Task PlayAsync(Fault fault, CancellationToken cancellationToken) =>
        FaultKinds.IsOfDisk(fault.Kind) && fault.Targets[0].Disk.Changes == 0 ? Task.CompletedTask
            : base.PlayAsync(fault, cancellationToken);

    /// <summary>Ends all faults, and boots the machines that are off.</summary>
    public void HealAll()
    {
        _hasHealed = true;
        World.HealAll();
        foreach (Machine machine in Machines)
        {
            BootIfOff(machine);
        }
    }

    protected override Action Begin(Fault fault, Machine machine)
    {
        Action end = fault.Kind switch
        {
            StartTwice => StartCopy(fault, machine),
            ResetConnections => Effects.ResetRemoteConnections(machine),
            _ when FaultKinds.IsOfSystemCall(fault.Kind) => World.Interceptor!.Begin(fault.Kind, machine),
            _ => base.Begin(fault, machine),
        };
        if (fault.Kind is StatError or DeleteFiles && machine.Process is { } affected)
        {
            Supervise(affected);
        }

        if (!FaultKinds.IsDiskError(fault.Kind))
        {
            return end;
        }

        SimulatedDisk disk = machine.Disk;
        disk.CallFailed += Supervise;
        return end + (() => disk.CallFailed -= Supervise);
    }

    protected override Task StopAsync(Machine machine) => machine.StopAsync(machine.Options.StopLimit);

    // The copy may refuse to run. Damage to the files shows only when the first process reads them again.
    private Action StartCopy(Fault fault, Machine machine)
    {
        World.CountFault(FaultKinds.NameOf(StartTwice));
        Machine copy = World.AddMachine($"{machine.Name}-copy{World.Machines.Count}", machine.Options with { SharesDiskOf = machine });
        copy.ExpectsFailure = copy.ExpectsTaskFailure = static failure => !Incarnation.IsDefect(failure);
        copy.Boot(machine.Program!);
        return (Action)copy.Crash + machine.Crash + (() => HoldOff(fault, machine)());
    }

    private void Supervise(Incarnation process)
    {
        if (!process.MayFail)
        {
            process.MayFail = true;
            process.Ending += () => _ = new Alarm(World, _hasHealed ? TimeSpan.Zero : RestartDelay, () => RestartAfter(process));
        }
    }

    // Restarts only a process that ended by itself. After a crash or a stop, the fault or the scenario restarts the machine.
    private void RestartAfter(Incarnation process)
    {
        if (process.Machine.Boots == process.Number && !process.StopRequest.IsCancellationRequested
            && process.Exit is { Kind: ProcessExitKind.Failed or ProcessExitKind.Returned })
        {
            process.Machine.Restart();
        }
    }
}
