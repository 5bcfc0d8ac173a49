using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Server;
using SimGraph.Server.Http;

namespace SimGraph.StoppedComponents;

/// <summary>
/// Interrupts the host of a publishing node or of a read replica, also during its start. The peer runs the other of the two, and follows
/// the changes over HTTP. The options are TLS, CURVE, tokens and the audit log.
/// </summary>
internal sealed class ServerStops(Setup setup, bool isReadReplica) : HostedComponent
{
    private Task<int>? _running;

    public override TimeSpan Bound => TimeSpan.FromSeconds(30);

    private CancellationTokenSource Interrupt { get; } = new();

    private TlsOptions? Tls => setup.HasOptions ? setup.Tls : null;

    public override Task StartAsync()
    {
        _running = Task.Run(() =>
            isReadReplica ? RunReadReplicaAsync(Setup.Self, setup.Http with { IsAudited = false }) : RunNodeAsync(Setup.Self, setup.Http));
        return Task.CompletedTask;
    }

    public override async Task StopAsync()
    {
        await Interrupt.CancelAsync();
        int exitCode = await _running!;
        if (exitCode != ExitCodes.Interrupted)
        {
            throw new InvariantViolationException($"the host ended with exit code {exitCode}");
        }
    }

    public override async Task RunPeerAsync()
    {
        Task following = Peers.KeepGettingAsync("/changes", Tls, ReportTraffic);
        Task<int> serving = isReadReplica ? RunNodeAsync(Setup.Peer, http: null) : RunReadReplicaAsync(Setup.Peer, http: null);
        await await Task.WhenAny(following, serving);

        // The host has intercepted the signal that ends the run.
        Environment.Exit(await serving);
    }

    private Task<int> RunNodeAsync(string host, HttpFrontOptions? http)
    {
        ReplicaOptions node = Setup.Node(host);
        var publisher = new PublisherOptions
        {
            PublishAddress = new NetworkAddress(host, Setup.Port),
            ControlAddress = new NetworkAddress(host, Setup.Port + 1),
            ForwardAddress = new NetworkAddress(host, Setup.Port + 2),
            Cluster = NodeArguments.OwnCluster(node),
        };
        var publishing = new Publishing(publisher, setup.KeysOf(host));
        return new ServerHost(node, publishing, http, Tls, Setup.Process, Setup.Data).RunAsync(Interrupt.Token);
    }

    private Task<int> RunReadReplicaAsync(string host, HttpFrontOptions? http)
    {
        var source = new NetworkAddress(Setup.Other(host), Setup.Port);
        var options = new ReadReplicaOptions { Name = host, Sources = [new FanoutSource(source, source with { Port = Setup.Port + 1 })] };
        return new ReadReplicaHost(options, setup.KeysOf(host), http, Tls, Setup.Process, Setup.Data).RunAsync(Interrupt.Token);
    }
}
