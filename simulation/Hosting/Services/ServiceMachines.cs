using SimGraph.Hosting.Processes;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Services;

/// <summary>Starts commands on machines, which are added on first use.</summary>
internal sealed class ServiceMachines(World world, Func<Machine, HostedCommand, Incarnation> boot)
{
    // Like CLOCK_MONOTONIC of Linux.
    private static readonly MachineOptions Options = new() { ClockStopsWhileSuspended = true };

    private readonly Dictionary<string, HostedCommand> _commands = new(StringComparer.Ordinal);
    private int _copies;

    public Machine Add(string name) => world.AddMachine(name, Options);

    public Machine Get(string name) => world.Machines.FirstOrDefault(known => known.Name == name) ?? Add(name);

    /// <summary>Kills the running program of the command's machine, and starts the command.</summary>
    public Incarnation Start(HostedCommand command)
    {
        Machine machine = Get(command.Machine);
        machine.Crash();
        _commands[machine.Name] = command;
        return boot(machine, command);
    }

    /// <summary>Starts the latest command of a machine on a new one with the same disk.</summary>
    public Machine StartCopy(Machine original)
    {
        Machine copy = world.AddMachine($"{original.Name}-copy{++_copies}", Options with { SharesDiskOf = original });
        boot(copy, _commands[original.Name]);
        return copy;
    }
}
