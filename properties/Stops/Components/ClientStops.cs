using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Forwarding;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Graph;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops a client of a cluster. The stop ends the current operation, whose outcome may then be unknown.</summary>
internal sealed class ClientStops(string name, Func<IPlatform, ClientStops.Calls> create) : DatabaseSubject
{
    private static readonly TimeSpan Settled = TimeSpan.FromSeconds(2);

    public static ClientStops Graph { get; } = new("GraphClient", platform =>
    {
        var client = new GraphClient(platform, ClusterAround.Client(2));
        return new Calls(
            user => user == 0 ? client.ReadAsync(new CountNodes(), StopLab.Uncancelled)
                : client.WriteAsync(ClusterAround.Write(100), StopLab.Uncancelled),
            client.StopAsync);
    });

    public static ClientStops Shared { get; } = new("SharedConnections", platform =>
    {
        var shared = new SharedConnections(platform, ClusterAround.Client(2));
        GraphClient[] clients = [shared.CreateClient(), shared.CreateClient()];
        return new Calls(
            user => user == 2 ? clients[0].ReadAsync(new CountNodes(), StopLab.Uncancelled)
                : clients[user].WriteAsync(ClusterAround.Write(100), StopLab.Uncancelled),
            () => Join.AllAsync([clients[0].StopAsync(), clients[1].StopAsync(), shared.StopAsync()]));
    });

    public static ClientStops Administrator { get; } = new("ClusterAdministrator", platform =>
    {
        var client = new ClusterAdministrator(platform, ClusterAround.Client(2));
        return new Calls(
            user => user == 0
                ? client.DescribeAsync(StopLab.Uncancelled)
                : client.TransferLeadershipAsync(new NodeId(1 + (user % 2)), StopLab.Uncancelled),
            client.StopAsync);
    });

    public static ClientStops Forwarding { get; } = new("ForwardingClient", platform =>
    {
        var client = new ForwardingClient(platform, ClusterAround.Forwarding("m"));
        return new Calls(_ => client.WriteAsync(ClusterAround.Write(100), StopLab.Uncancelled), client.StopAsync);
    });

    public override string Name => name;

    // A client's stop waits for neither a disk nor a peer.
    public override TimeSpan Bound => TimeSpan.Zero;

    public override string BoundNote => "the stop waits for nothing that takes time";

    public override IReadOnlyList<StopFault> Faults => NetworkFaults;

    public override IReadOnlyList<string> States => ["asking", "idle", "operations", "refusals"];

    public override double Pace => 0.3;

    public override async Task PrepareAsync(StopLab lab)
    {
        ClusterAround.BootNode(lab, ClusterAround.Options(1, 2), publishing: ClusterAround.Publishing(1));
        ClusterAround.BootNode(lab, ClusterAround.Options(2, 2));
        if (lab.Plan.Variant % 3 != 0)
        {
            await lab.DelayAsync(Settled);
        }
    }

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(create(platform));

    /// <summary>The calls that the test makes on a client.</summary>
    /// <param name="Ask">Performs one operation.</param>
    /// <param name="StopAsync">Stops the client.</param>
    internal sealed record Calls(Func<int, Task> Ask, Func<Task> StopAsync);

    private sealed class Component(Calls calls) : StopComponent
    {
        private int _asking;

        public override int Operators => 3;

        public override string State => _asking > 0 ? "asking" : "idle";

        // A client has no start method, so its first operation serves as the start.
        public override Task StartAsync(CancellationToken cancellationToken) => calls.Ask(0);

        public override async Task OperateAsync(int user)
        {
            _asking++;
            try
            {
                await calls.Ask(user);
            }
            finally
            {
                _asking--;
            }
        }

        public override Task StopAsync(int way) => calls.StopAsync();

        public override bool IsAnswer(Exception exception) =>
            exception is not OperationCanceledException && ClusterAround.IsUnanswered(exception);

        public override bool IsRefusal(Exception exception) => exception is ObjectDisposedException;
    }
}
