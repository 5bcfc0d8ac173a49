// The engine is code of the simulator on a machine of its own, so no interruption or fault of the tests reaches it. Its port exists only in
// the simulated network.

using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>Serves the Docker Engine API to the tests of a run.</summary>
internal sealed class ContainerEngine
{
    private const int ApiPort = TestPlan.EnginePort;
    private const int ReaperPort = 8080;

    private readonly EngineObjects _objects;
    private readonly Machine _machine;
    private readonly Action<string> _refused;

    /// <param name="machines">The system whose workload is the tests.</param>
    /// <param name="prepare">Asks the driver for the service of a container.</param>
    /// <param name="refused">Receives what a test has asked for that is not simulated.</param>
    public ContainerEngine(SystemMachines machines, Func<ContainerRequest, PreparedContainer> prepare, Action<string> refused)
    {
        (_objects, _refused) = (new EngineObjects(machines.Of(machines.System.Workload)[0]), refused);
        _machine = _objects.Host.World.AddMachine(ContainerMachines.FreeName(machines, "docker"), new MachineOptions());
        _machine.Boot(async (platform, _) =>
        {
            await using var tasks = new TaskScope(platform.Tasks, "engine");
            var containers = new ContainerMachines(_objects, machines, prepare, tasks, platform.Clock);
            var routes = new EngineRoutes(_objects, new ContainerRoutes(_objects, containers, tasks));
            await Task.WhenAll(
                ListenAsync(platform, tasks, ApiPort, call => AnswerAsync(call, routes)),
                ListenAsync(platform, tasks, ReaperPort, AcknowledgeAsync));
        });
    }

    /// <summary>Gives the tests the address of the engine.</summary>
    public HostedCommand Announce(Machine machine, HostedCommand command) =>
        machine == _objects.Host ? command with { Variables = [.. command.Variables, $"DOCKER_HOST=tcp://127.0.0.1:{ApiPort}"] } : command;

    /// <summary>Returns null unless the port of the tests leads to the engine itself.</summary>
    public (Machine Server, int Port)? FindPublished(Machine client, int port)
    {
        bool IsOfReaper(Container one) => one is { IsRunning: true, Replica: null } && one.Ports.Exists(own => own.Port == port);
        return client == _objects.Host && (port == ApiPort || _objects.Containers.Exists(IsOfReaper))
            ? (_machine, port == ApiPort ? ApiPort : ReaperPort) : null;
    }

    /// <summary>Returns null unless a container asks for the name of a machine.</summary>
    public uint[]? Resolve(Machine client, string name) => ContainerOn(client) is { } container && name != "localhost"
        ? [.. _objects.MachinesNamed(container, name.TrimEnd('.')).Select(MachineAddresses.Of)] : null;

    /// <summary>Whether Testcontainers has started a machine. A container of Aspire may have the developer's own volume.</summary>
    public bool IsTemporary(Machine machine) => ContainerOn(machine) is { IsOfTestcontainers: true };

    /// <summary>Returns where a new process of a machine prints.</summary>
    public IProgramOutput Watch(Machine machine, IProgramOutput next)
    {
        ContainerOutput? output = ContainerOn(machine)?.Output;
        output?.Next = next;
        return output ?? next;
    }

    public void OnStart(MachineProgram program) => ContainerOn(program.Machine)?.Files.Attach(program);

    // Ryuk confirms each filter for what it must remove after the tests. Here everything ends with the run.
    private static async Task AcknowledgeAsync(EngineCall call)
    {
        while (true)
        {
            await call.ReadLineAsync();
            await call.WriteAsync([.. "ACK\n"u8]);
        }
    }

    private static bool IsOfMalformedRequest(Exception failure) => failure
        is JsonException or FormatException or OverflowException or InvalidDataException or ArgumentException or DiskException
        or InvalidOperationException { Source: "System.Text.Json" or "System.Text.Json.Rethrowable" };

    private static async Task ServeAsync(IConnection connection, Func<EngineCall, Task> serve, CancellationToken cancellationToken)
    {
        await using (connection)
        {
            try
            {
                await serve(new EngineCall(connection, cancellationToken));
            }
            catch (Exception failure) when (failure is NetworkException or EndOfStreamException or EngineException)
            {
                // The client has gone, or does not speak the protocol.
            }
        }
    }

    private Container? ContainerOn(Machine machine) => _objects.Containers.Find(container => container.Replica?.Machine == machine);

    private async Task ListenAsync(IPlatform platform, TaskScope tasks, int port, Func<EngineCall, Task> serve)
    {
        await using IListener listener = await platform.Network.ListenAsync(new NetworkAddress(_machine.Name, port), tasks.Stopping);
        while (true)
        {
            IConnection connection = await listener.AcceptAsync(tasks.Stopping);
            tasks.Run("call", token => ServeAsync(connection, serve, token));
        }
    }

    private async Task AnswerAsync(EngineCall call, EngineRoutes routes)
    {
        try
        {
            await call.ReadAsync();
            await routes.AnswerAsync(call);
        }
        catch (Exception failure) when (failure is EngineException || IsOfMalformedRequest(failure))
        {
            HttpStatusCode status = (failure as EngineException)?.Status ?? HttpStatusCode.BadRequest;
            if (status == HttpStatusCode.NotImplemented)
            {
                _refused(failure.Message);
            }

            await call.AnswerAsync(new JsonObject { ["message"] = failure.Message }, status);
        }
    }
}
