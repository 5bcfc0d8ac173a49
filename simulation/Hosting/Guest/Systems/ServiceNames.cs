using SimGraph.Hosting.Linux.Sockets;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>Resolves the names of a system as Docker's DNS does: to the addresses of the running replicas, in a varying order.</summary>
internal sealed class ServiceNames(SystemMachines machines)
{
    /// <summary>Returns null unless the client is the workload, and a service publishes the port.</summary>
    public (Machine Server, int Port)? FindPublished(Machine client, int port)
    {
        foreach (HostedService service in client.Name == machines.System.Workload ? machines.System.Services : [])
        {
            if (service.Ports.FirstOrDefault(one => one.Port == port) is { } published)
            {
                return (machines.Of(service.Name)[0], published.Target);
            }
        }

        return null;
    }

    /// <summary>Returns no address if the name is unknown, or none of its machines is running.</summary>
    public uint[] Resolve(Machine client, string name)
    {
        name = name.EndsWith('.') ? name[..^1] : name;
        if (IsName("localhost"))
        {
            return [MachineAddresses.Loopback];
        }

        uint[] addresses =
        [
            .. machines.Replicas
                .Where(replica => (replica.Machine.IsOn || !machines.System.Rules.HasContainers) && (IsName(replica.Machine.Name)
                    || (!replica.IsCopy && (IsName(replica.Service.Name) || replica.Service.Aliases.Any(IsName)))))
                .Select(static replica => MachineAddresses.Of(replica.Machine)),
        ];
        for (int last = addresses.Length - 1; last > 0; last--)
        {
            uint other = client.World.Choose(client.World.Site("hosted.dns.order"), client, (uint)last + 1);
            (addresses[last], addresses[other]) = (addresses[other], addresses[last]);
        }

        return addresses;

        bool IsName(string known) => string.Equals(known, name, StringComparison.OrdinalIgnoreCase);
    }
}
