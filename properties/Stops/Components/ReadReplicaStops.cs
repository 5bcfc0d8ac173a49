using SimGraph.Properties;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops a local or remote read replica while it starts, follows, receives a snapshot, or answers queries.</summary>
internal sealed class ReadReplicaStops : DatabaseSubject
{
    private static readonly NetworkAddress OtherCentre = new("m", 9100);

    // A stop cancels a query that needs several reads, while one that needs a single read lets the loop continue. The last needs none.
    private static readonly GraphQuery[] Queries =
        [new FindByLabel("written", Limit: 1), new GetNode(ElementId.Of(logIndex: 5, ordinal: 0)), new CountNodes()];

    public override string Name => "ReadReplica";

    public override TimeSpan Bound => ClusterAround.Following("m").StopBound;

    public override string BoundNote => "`StopBound`";

    // Only a hung disk lets the loop outlast the stop of its state, so that fault counts three times.
    public override IReadOnlyList<StopFault> Faults => [.. NetworkFaults, .. DiskFaults, StopFault.HungDisk, StopFault.HungDisk];

    public override IReadOnlyList<string> States => ["starting", "behind", "following", "operations", "refusals"];

    public override double Pace => 0.4;

    public override async Task PrepareAsync(StopLab lab)
    {
        PublisherOptions publishing = IsRemote(lab) ? ClusterAround.Publishing(1, OtherCentre) : ClusterAround.Publishing(1);
        ClusterAround.BootNode(lab, ClusterAround.Options(1, 1), publishing: publishing);
        ClusterAround.BootWriter(lab, "c1", 1, 3000, TimeSpan.FromMilliseconds(30));
        if (lab.Plan.Variant % 2 == 0)
        {
            // The log is truncated by now, so the replica needs a snapshot, which the slow link delays.
            await lab.DelayAsync(TimeSpan.FromSeconds(1.5));
            lab.World.Network.Slow(lab.Machine, lab.Peers[0], 100_000, TimeSpan.FromHours(1));
        }
    }

    public override StopComponent Create(StopLab lab, IPlatform platform)
    {
        ReadReplicaOptions options = ClusterAround.Following("m", IsRemote(lab) ? OtherCentre : null);

        // Without a cache, queries and entries read tables, so that a stop meets the loop in a disk call.
        options = options with { State = options.State with { Tree = options.State.Tree with { BlockCacheBytes = 0 } } };
        if (lab.Plan.HasShortQueues)
        {
            // With the smallest batches, the loop also spills large entries to tables.
            options = options with { InboxMax = 1, HighWaterMark = 2 };
            options = options with { State = options.State with { Tree = options.State.Tree with { BatchBytesMax = 1 << 10 } } };
        }

        var state = new ObservedState();
        return new Component(lab, platform, new ReadReplica(platform, options, state), state);
    }

    private static bool IsRemote(StopLab lab) => lab.Plan.Variant % 3 == 0;

    private sealed class Component(StopLab lab, IPlatform platform, ReadReplica replica, ObservedState state) : StopComponent
    {
        public override int Operators => Queries.Length;

        public override string State => replica.Status.Applied.Index > 0 ? "following" : "behind";

        public override Task Completion => replica.Completion;

        public override Task StartAsync(CancellationToken cancellationToken) => replica.StartAsync(cancellationToken);

        // A slow or hung disk matters most if the loop is reading, for which the state needs tables.
        public override async Task ReachStateAsync()
        {
            if (lab.Plan.Fault is StopFault.SlowDisk or StopFault.HungDisk && lab.Plan.Variant % 4 != 0)
            {
                await StopLab.WaitUntilAsync(platform, () => replica.Status.Applied.Index > 20, TimeSpan.FromSeconds(3));
                lab.Machine.Disk.Faults = lab.Machine.Disk.Faults with { Read = DiskLatency.Around(TimeSpan.FromMilliseconds(10)) };
            }
        }

        public override Task OperateAsync(int user) => replica.AskAsync(Queries[user], StopLab.Uncancelled);

        public override Task StopAsync(int way) => replica.StopAsync();

        public override void CheckStopped() => StateChecks.RequireReleased(lab.Machine, state.Machine);

        public override bool IsAnswer(Exception exception) =>
            lab.Plan.Fault >= StopFault.SlowDisk && (IsDiskFailure(exception) || exception is LsmException);

        public override bool IsRefusal(Exception exception) => exception is ObjectDisposedException or OperationCanceledException;
    }
}
