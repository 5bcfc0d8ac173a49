using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Stops;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops a publisher while it starts, publishes, helps a replica catch up, or forwards. Its node may be stopped first.</summary>
internal sealed class CommittedPublisherStops : DatabaseSubject
{
    private const string Scope = "publisher";

    public override string Name => "CommittedPublisher";

    public override TimeSpan Bound => 2 * ClusterAround.Publishing(1).StopLimit;

    public override string BoundNote => "2 × `StopLimit`";

    public override IReadOnlyList<StopFault> Faults => [.. NetworkFaults, StopFault.TakenPorts];

    public override IReadOnlyList<string> States => ["starting", "publishing", "followed"];

    public override double Pace => 0.4;

    public override string MachineName => "n1";

    public override Task PrepareAsync(StopLab lab)
    {
        ClusterAround.BootWriter(lab, "c1", 1, 2000, TimeSpan.FromMilliseconds(30));
        ClusterAround.BootForwarder(lab, "f1", TimeSpan.FromMilliseconds(20));
        ClusterAround.BootReplica(lab, "r1");
        if (lab.Plan.HasShortQueues)
        {
            // One command is in progress, one is queued, and the third waits for room.
            ClusterAround.BootForwarder(lab, "f2", TimeSpan.FromMilliseconds(20));
            ClusterAround.BootForwarder(lab, "f3", TimeSpan.FromMilliseconds(20));
        }

        return Task.CompletedTask;
    }

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(lab, platform);

    private sealed class Component : StopComponent
    {
        private readonly StopLab _lab;
        private readonly CommittedPublisher _publisher;
        private readonly ReplicaNode _node;
        private bool _started;

        public Component(StopLab lab, IPlatform platform)
        {
            _lab = lab;
            PublisherOptions options = ClusterAround.Publishing(1);
            if (lab.Plan.HasShortQueues)
            {
                options = options with { ForwardersMax = 1, ForwardsMax = 1, RequestsMax = 1, QueueMax = 1, HighWaterMark = 2 };
            }

            _publisher = new CommittedPublisher(platform, options);
            _node = new ReplicaNode(platform, ClusterAround.Options(1, 1), _publisher.Tap()).TellToFound();
        }

        public override string State => _publisher.Status.Replicas.Count > 0 ? "followed" : "publishing";

        public override async Task StartAsync(CancellationToken cancellationToken)
        {
            if (!_started && _lab.Plan.Moment >= TimeSpan.Zero)
            {
                _started = true;
                await _node.StartAsync(cancellationToken);
            }

            await _publisher.StartAsync(_node, cancellationToken);
        }

        public override async Task StopAsync(int way)
        {
            if (way == 0 && _lab.Plan.Variant % 3 == 0)
            {
                // The publisher then calls a node that has stopped.
                await _node.StopAsync();
            }

            await _publisher.StopAsync();
        }

        public override bool IsAnswer(Exception exception) => false;

        public override bool IsRefusal(Exception exception) => exception is OperationCanceledException;

        public override bool Owns(LedgerEntry entry) => entry.Kind == LedgerKind.MessageSocket || IsOfReader(entry, Scope);

        public override Task CloseAsync() => _node.StopAsync();
    }
}
