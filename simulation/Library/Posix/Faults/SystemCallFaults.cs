using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Faults;

/// <summary>The active <see cref="SystemCallFault"/>s of a run. They outlast restarts.</summary>
/// <param name="healed">Wakes blocked calls.</param>
/// <param name="causes">Receives the calls that a fault strikes.</param>
internal sealed class SystemCallFaults(Action healed, RunCauses causes)
{
    private readonly List<(Machine Machine, SystemCallFault Fault)> _active = [];
    private readonly Dictionary<Machine, IReadOnlyList<string>> _damagedFiles = [];

    /// <summary>The connection whose request or answer is being reported as an event; null at all other times.</summary>
    public ConnectionTurns? Sending { get; set; }

    /// <summary>Set when an event that a step waits for occurs.</summary>
    public bool HasTriggered { get; set; }

    /// <summary>Injects the fault that has the name of a kind, and returns the action that ends it.</summary>
    public Action Begin(MachineFaultKind kind, Machine machine)
    {
        SystemCallFault fault = Enum.Parse<SystemCallFault>($"{kind}");
        Inject(machine, fault);
        return () => End(machine, fault);
    }

    public void Inject(Machine machine, SystemCallFault fault)
    {
        if (fault == SystemCallFault.DeadAddress)
        {
            MachineAddresses.AddSilentMachine(machine.World);
        }
        else if (fault == SystemCallFault.StatError)
        {
            _damagedFiles[machine] = machine.Disk.Files();
        }

        _active.Add((machine, fault));
    }

    public void Heal(Machine machine)
    {
        _active.RemoveAll(active => active.Machine == machine);
        EndDelays(machine);
    }

    /// <summary>Ends one injection. The fault remains active if it was injected more often.</summary>
    public void End(Machine machine, SystemCallFault fault)
    {
        _active.Remove((machine, fault));
        EndDelays(machine);
    }

    public bool IsActive(Machine machine, SystemCallFault fault) => _active.Count > 0 && _active.Contains((machine, fault));

    public bool FailsStat(Machine machine, string path) =>
        _damagedFiles.GetValueOrDefault(machine)?.Contains(path) == true && Strikes(machine, SystemCallFault.StatError);

    /// <summary>Whether a call suffers the fault, which is then counted.</summary>
    public bool Strikes(Machine machine, SystemCallFault fault)
    {
        bool strikes = IsActive(machine, fault);
        if (strikes)
        {
            machine.World.CountFault($"system-call.{fault}");
            Mark(causes.Of(machine), fault);
        }

        return strikes;
    }

    private static string NameOf(SystemCallFault fault) => fault switch
    {
        SystemCallFault.DnsFailure => "dns-failure",
        SystemCallFault.DnsStall => "dns-stall",
        SystemCallFault.DeadAddress => "dead-address",
        SystemCallFault.StatError => "stat-error",
        _ => "output-stall",
    };

    private void Mark(ProgramCauses program, SystemCallFault fault)
    {
        FaultMark mark = causes.FindLast(program.Machine, NameOf(fault)) ?? causes.Add(NameOf(fault), program.Machine);
        if (fault is SystemCallFault.DnsStall or SystemCallFault.OutputStall)
        {
            program.Delays.Begin(mark, program.Now);
        }
        else if (fault != SystemCallFault.DeadAddress)
        {
            program.OnLocalError(mark);
            program.Results?.OnFailure(program.LocalError);
        }
    }

    private void EndDelays(Machine machine)
    {
        foreach (SystemCallFault stall in (SystemCallFault[])[SystemCallFault.DnsStall, SystemCallFault.OutputStall])
        {
            if (!IsActive(machine, stall))
            {
                causes.Of(machine).Delays.End(NameOf(stall), machine.World.Now);
            }
        }

        healed();
    }
}
