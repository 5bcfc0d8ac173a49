using System.Net;
using System.Net.Sockets;
using SimGraph.Posix;
using SimGraph.Posix.Faults;
using SimGraph.Posix.Sockets;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Network;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>Resolves names with the name service of the world, so that its faults apply. The first machine is 10.0.0.1.</summary>
internal static class NameDetours
{
    private const string DnsType = "System.Net.Dns, System.Net.NameResolution", Silence = "dns-stall";

    private static InterceptedRun Run => InterceptedRun.Current;

    [Replaces(DnsType, "GetHostEntryOrAddressesCore")]
    private static object Resolve(string name, bool onlyAddresses, AddressFamily family)
    {
        IPHostEntry entry = Run.Waits.Await("the name service", new ValueTask<IPHostEntry>(StartAsync(name, family, default)));
        return onlyAddresses ? entry.AddressList : entry;
    }

    [Replaces(DnsType, "GetHostEntryOrAddressesCore")]
    private static object Resolve(IPAddress address, bool onlyAddresses, AddressFamily family) =>
        Resolve($"{address}", onlyAddresses, family);

    [Detour(DnsType, "GetHostEntryOrAddressesCoreAsync")]
    private static bool Resolve(
        string? name, bool parses, bool refusesAny, bool onlyAddresses, AddressFamily family, CancellationToken token, out Task? result)
    {
        static async Task<IPAddress[]> AddressesAsync(Task<IPHostEntry> entry) => (await entry.ConfigureAwait(false)).AddressList;
        result = name is null || (parses && IPAddress.TryParse(name, out _)) ? null
            : onlyAddresses ? AddressesAsync(StartAsync(name, family, token)) : StartAsync(name, family, token);
        return result is not null;
    }

    // Nothing can cancel a real lookup, so it may outlive a stop.
    public static Task<IPHostEntry> StartAsync(string name, AddressFamily family, CancellationToken token)
    {
        MachineProgram program = Run.Process.Program;
        using SimulatedTask.Interruption asSystem = program.Incarnation.EnsureOwnTask().Enter();
        return ResolveAsync(program, name is "" ? program.Machine.Name : name, family, token);
    }

    // The name service belongs to the world, so the kernel must be told what its faults do to a program.
    private static async ValueTask<IReadOnlyList<string>> LookUpAsync(MachineProgram program, string name, CancellationToken token)
    {
        (ProgramCauses causes, SimulatedNames names) = (program.Causes, program.Machine.World.Network.Names);
        bool isSilent = names.Latency == Timeout.InfiniteTimeSpan;
        if (isSilent)
        {
            causes.Delays.Begin(causes.Run.Add(Silence, program.Machine), causes.Now);
        }

        try
        {
            return await program.Platform.Names.ResolveAsync(name, token);
        }
        catch (NetworkException)
        {
            causes.Results?.OnFailure(causes.OnLocalError(names.IsFailing ? causes.Run.Add("dns-failure", program.Machine) : null));
            throw;
        }
        finally
        {
            (isSilent ? causes.Delays : null)?.End(Silence, causes.Now);
        }
    }

    private static async Task<IPHostEntry> ResolveAsync(MachineProgram program, string name, AddressFamily family, CancellationToken token)
    {
        World world = program.Machine.World;
        IPAddress AddressOfHost(string host) => IPAddress.TryParse(host, out IPAddress? literal) ? literal
            : SocketAddresses.AddressOf(world.FindMachine(host) is { } machine ? MachineAddresses.Of(machine) : MachineAddresses.Silent);
        try
        {
            // A URL has its host in lower case. A machine knows its own names without asking.
            name = world.AllMachines.FirstOrDefault(one => one.Name.Equals(name, StringComparison.OrdinalIgnoreCase))?.Name ?? name;
            IReadOnlyList<string> hosts = name == program.Machine.Name ? [name] : name == "localhost" ? [$"{IPAddress.Loopback}"]
                : await LookUpAsync(program, name, token);
            bool isDead = hosts is [var host, ..] && host != program.Machine.Name && !IPAddress.TryParse(host, out _)
                && program.Shared.Faults.Strikes(program.Machine, SystemCallFault.DeadAddress);
            hosts = isDead ? [$"{SocketAddresses.AddressOf(MachineAddresses.Silent)}", .. hosts] : hosts;
            IPAddress[] addresses =
                [.. hosts.Select(AddressOfHost).Where(one => family is AddressFamily.Unspecified || one.AddressFamily == family)];
            string? owner = !IPAddress.TryParse(name, out IPAddress? asked) ? name : IPAddress.IsLoopback(asked) ? "localhost"
                : world.AllMachines.FirstOrDefault(one => AddressOfHost(one.Name).Equals(asked))?.Name;
            return owner is not null && addresses is not [] ? new IPHostEntry { HostName = owner, AddressList = addresses, Aliases = [] }
                : throw new SocketException((int)SocketError.HostNotFound);
        }
        catch (NetworkException)
        {
            throw new SocketException((int)(world.Network.Names.IsFailing ? SocketError.TryAgain : SocketError.HostNotFound));
        }
    }
}
