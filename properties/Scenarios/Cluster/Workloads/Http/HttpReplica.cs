using SimGraph.Http;
using SimGraph.Http.Access;
using SimGraph.Http.Changes;
using SimGraph.Query;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>The program of a read replica that serves HTTP.</summary>
internal sealed class HttpReplica(Machine machine, ReadReplicaOptions options, HttpOptions http, string tokens)
    : IMachineProgram
{
    private readonly AccessTokens _tokens = AccessTokens.Parse(tokens, "tokens");

    public Machine Machine => machine;

    public NetworkAddress Address => new(machine.Name, HttpMember.Port);

    public bool MayLoseDisk => true;

    public void Boot() => machine.Boot(RunAsync);

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        await using var scope = new TaskScope(platform.Tasks, "changes");
        await using var changes = new ChangeFeed(platform, scope, applied: 0, new ChangeFeedOptions());
        var replica = new ReadReplica(platform, options, new FollowerTap(changes));
        var service = new HttpService(platform, new FollowerParts(replica, changes) { Tokens = () => _tokens }, http);
        var front = new WireFront(machine, platform, service, Address, http);
        await HostedPrograms.RunAsync(
            platform,
            async () =>
            {
                await front.OpenAsync(stop);
                await replica.StartAsync(stop);
                await HostedPrograms.UntilEitherAsync(replica.Completion, stop);
            },
            async random =>
            {
                await HostedPrograms.StopAsync(service.StopAsync, random);
                await front.StopAsync();
                HttpMemoryPressure.RequireReturned(machine, service);
                await replica.StopAsync();
            },
            stop);
    }
}
