using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Description;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>Starts servers for tests that do not call the container engine. Each has ports on the <c>localhost</c> of the tests.</summary>
/// <param name="tests">The process of the tests.</param>
/// <param name="machines">Receives the services.</param>
/// <param name="prepare">Asks the driver for a service.</param>
internal sealed class PublishedServers(HostedProcess tests, SystemMachines machines, Func<ContainerRequest, PreparedContainer> prepare)
{
    /// <summary>Returns what the driver makes of a request. It takes no step of the run.</summary>
    public PreparedContainer Prepare(ContainerRequest request) => Caller.Unsimulated(() => prepare(request));

    /// <summary>Blocks the calling thread of the tests until the server is ready. Returns null, or why it cannot start.</summary>
    public string? Start(HostedService service, params PublishedPort[] ports)
    {
        bool hasEnded = false;
        string? problem = null;
        tests.Kernel.Run("server", async token =>
        {
            problem = await StartAsync(service with { Health = null, Ports = ports }, token);
            hasEnded = true;
            tests.CheckWaits();
        });
        tests.WaitUntil(() => hasEnded, "a server to start");
        return problem;
    }

    private async Task<string?> StartAsync(HostedService service, CancellationToken cancellationToken)
    {
        Replica replica;
        try
        {
            replica = machines.ReplicaOf(machines.Add(service with { Name = ContainerMachines.FreeName(machines, service.Name) })[0]);
        }
        catch (InvalidSystemException failure)
        {
            return failure.Message;
        }

        machines.Start(replica.Machine);
        await ServerReadiness.WaitAsync(replica, () => replica.Machine.IsOn, tests.Platform.Clock, cancellationToken);
        return null;
    }
}
