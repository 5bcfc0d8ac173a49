using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>Resolves the names of a system as Docker's DNS does: to the addresses of the running replicas, in a varying order.</summary>
internal sealed class ServiceNames(SystemMachines machines)
{
    /// <summary>Returns null unless the client is the workload, and a service publishes the port.</summary>
    public (Machine Server, int Port)? FindPublished(Machine client, int port)
    {
        // A container may have the port of one that has stopped.
        IEnumerable<(Machine, int)?> targets =
            from service in client.Name == machines.System.Workload ? machines.System.Services : []
            from published in service.Ports
            where published.Port == port
            let server = machines.Of(service.Name)[0]
            orderby !server.IsOn
            select ((Machine, int)?)(server, published.Target);
        return targets.FirstOrDefault();
    }

    /// <summary>Returns no address if the name is unknown, or none of its machines is running.</summary>
    public uint[] Resolve(Machine client, string name) =>
        IsSame("localhost", name) ? [MachineAddresses.Loopback] : [.. Answer(client, name).Select(MachineAddresses.Of)];

    /// <summary>The machines whose addresses a client gets for the name of a service, in their order.</summary>
    public Machine[] Answer(Machine client, string name)
    {
        Machine[] found = [.. MachinesNamed(name).Where(machine => machine.IsOn || !machines.System.Rules.HasContainers)];
        for (int last = found.Length - 1; last > 0; last--)
        {
            uint other = client.World.Choose(client.World.Site("hosted.dns.order"), client, (uint)last + 1);
            (found[last], found[other]) = (found[other], found[last]);
        }

        return found;
    }

    public IEnumerable<Machine> MachinesNamed(string name) =>
        from replica in machines.Replicas
        where IsSame(replica.Machine.Name, name)
            || (!replica.IsCopy && replica.Service.Aliases.Append(replica.Service.Name).Any(known => IsSame(known, name)))
        select replica.Machine;

    private static bool IsSame(string known, string name) =>
        string.Equals(known, name.EndsWith('.') ? name[..^1] : name, StringComparison.OrdinalIgnoreCase);
}
