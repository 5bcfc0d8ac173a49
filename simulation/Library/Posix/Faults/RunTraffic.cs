using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Faults;

/// <summary>The traffic between the machines of a run, and their ports. It uses lists, because hash codes belong to the programs.</summary>
internal sealed class RunTraffic
{
    private readonly List<MachineTraffic> _pairs = [];
    private readonly List<Listener> _listeners = [];

    public IReadOnlyList<MachineTraffic> Pairs => _pairs;

    public MachineTraffic Between(Machine client, Machine server)
    {
        if (_pairs.Find(one => one.Client == client && one.Server == server) is not { } pair)
        {
            _pairs.Add(pair = new MachineTraffic(client, server));
        }

        return pair;
    }

    public void OnListen(Machine machine, int port)
    {
        if (!_listeners.Exists(one => one.Machine == machine && one.Port == port))
        {
            _listeners.Add(new Listener(machine, port));
        }
    }

    /// <summary>The TCP and UDP ports on which a machine has listened at any time.</summary>
    public int[] PortsOf(Machine machine) => [.. _listeners.Where(one => one.Machine == machine).Select(static one => one.Port)];

    private sealed record Listener(Machine Machine, int Port);
}
