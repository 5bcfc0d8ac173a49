using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Properties;
using SimGraph.Replication;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Replication.Peers;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops a complete node while it starts, campaigns, leads, follows, receives or sends a snapshot, or serves a backup.</summary>
internal sealed class ReplicaNodeStops : DatabaseSubject
{
    private const string Answering = "answering calls";
    private const int StateBytesPerSecond = 40_000;
    private static readonly TimeSpan Late = TimeSpan.FromSeconds(1.6);
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(30);
    private ReplicaNode? _latecomer;

    private enum Situation
    {
        Alone,
        Founding,
        Serving,
        TakingState,
        SendingState,
        ServingBackup,

        /// <summary>The receiver of a snapshot has crashed, and the node keeps the snapshot for it.</summary>
        KeepingState,

        /// <summary>Committed entries and queries wait for slow reads of the state.</summary>
        Lagging,

        /// <summary>The disk of a lagging node fails, which ends its loop.</summary>
        Failing,
    }

    public override string Name => "ReplicaNode";

    public override TimeSpan Bound => ClusterAround.Options(1, 1).StopBound;

    public override string BoundNote =>
        "`StopBound`. Half of it allows for a concurrent start or stop, and most of the rest for a disk that hangs";

    // A lagging node applies its entries first. The component checks the other situations.
    public override TimeSpan BoundWithoutFault => Bound;

    public override IReadOnlyList<StopFault> Faults => [.. NetworkFaults, .. PortFaults, .. DiskFaults];

    // Situations with a snapshot in transit are rare, so they count twice.
    private static readonly Situation[] Situations =
    [
        Situation.Alone, Situation.Founding, Situation.Serving, Situation.TakingState, Situation.TakingState, Situation.SendingState,
        Situation.SendingState, Situation.ServingBackup, Situation.KeepingState, Situation.Lagging, Situation.Lagging, Situation.Failing,
    ];

    public override double Pace => 0.7;

    public override IReadOnlyList<string> States =>
        ["starting", "electing", "leading", "following", "taking a state", "sending a state", "applying", "failed", Answering];

    public override string MachineName => "n1";

    public override async Task PrepareAsync(StopLab lab)
    {
        _latecomer = null;
        Situation situation = SituationOf(lab);
        switch (situation)
        {
            case Situation.Alone:
                ClusterAround.BootWriter(lab, "c1", 1, 100, Think);
                break;
            case Situation.Lagging or Situation.Failing:
                ClusterAround.BootWriter(lab, "c1", 1, 1000, Think);
                BootCallers(lab, 1);
                break;
            case Situation.TakingState:
                ClusterAround.BootNode(lab, ClusterAround.Options(2, 3));
                ClusterAround.BootNode(lab, ClusterAround.Options(3, 3));
                ClusterAround.BootWriter(lab, "c1", 3, 4000, Think);
                await lab.DelayAsync(Late);
                lab.World.Network.Slow(lab.Machine, lab.Peers[0], StateBytesPerSecond, TimeSpan.FromHours(1));
                lab.World.Network.Slow(lab.Machine, lab.Peers[1], StateBytesPerSecond, TimeSpan.FromHours(1));
                break;
            case Situation.SendingState or Situation.KeepingState:
                ClusterAround.BootNode(lab, ClusterAround.Options(2, 3));
                ClusterAround.BootNode(lab, ClusterAround.Options(3, 3), Late, started: node => _latecomer = node);
                ClusterAround.BootWriter(lab, "c1", 3, 4000, Think);
                lab.World.Network.Slow(lab.Machine, lab.Peers[1], StateBytesPerSecond, TimeSpan.FromHours(1));
                break;
            default:
                ClusterAround.BootNode(lab, ClusterAround.Options(2, 3));
                ClusterAround.BootNode(lab, ClusterAround.Options(3, 3));
                ClusterAround.BootWriter(lab, "c1", 3, 100, Think);
                break;
        }

        if (situation == Situation.Serving)
        {
            BootCallers(lab, 3);
        }

        if (situation == Situation.ServingBackup)
        {
            BootBackup(lab);
        }
    }

    public override StopComponent Create(StopLab lab, IPlatform platform)
    {
        Situation situation = SituationOf(lab);
        bool lags = situation is Situation.Lagging or Situation.Failing;
        ReplicaOptions options = ClusterAround.Options(1, lags || situation == Situation.Alone ? 1 : 3);
        if (situation is Situation.Serving or Situation.SendingState or Situation.KeepingState)
        {
            options = options with { Priorities = ImmutableSortedDictionary<NodeId, byte>.Empty.Add(new NodeId(1), 9) };
        }

        if (lags)
        {
            LsmOptions uncached = options.State.Tree with { MemtableBytes = 1 << 10, BlockCacheBytes = 0 };
            options = options with { State = options.State with { Tree = uncached } };
        }

        if (lab.Plan.HasShortQueues)
        {
            options = options with { InboxEventsMax = 1, PipelinedRequestsMax = 1 };
        }

        var state = new ObservedState();
        return new Component(this, lab, platform, new ReplicaNode(platform, options, state).TellToFound(), state);
    }

    private static Situation SituationOf(StopLab lab) => Situations[lab.Plan.Variant % Situations.Length];

    // Each kind of call waits in another queue of the node.
    private static void BootCallers(StopLab lab, int members)
    {
        var query = new FindByLabel("written", Limit: members == 1 ? 20 : 8);
        GraphCommand write = ClusterAround.Write(100);
        Boot("quorum", (client, stop) => client.ReadAsync(query, ReadMode.Quorum, stop));
        Boot("lease", (client, stop) => client.ReadAsync(query, ReadMode.Lease, stop));
        Boot("all", (client, stop) => client.WriteAsync(write, WriteAcknowledgement.All, stop));

        void Boot(string name, Func<GraphClient, CancellationToken, Task> call) =>
            ClusterAround.BootClient(lab, name, members, Think, call);
    }

    private static void BootBackup(StopLab lab) => lab.BootPeer("b", async (platform, stop) =>
    {
        for (int number = 0; !stop.IsCancellationRequested; number++)
        {
            try
            {
                var options = new BackupOptions { Addresses = [ClusterAround.AddressOf(1)], Folder = $"backup-{number}", AttemptsMax = 1 };
                await new BackupTaker(platform, options).TakeAsync(stop);
            }
            catch (Exception exception) when (exception is BackupException or OperationCanceledException)
            {
                // The member or this machine is stopping.
                await platform.Clock.TryDelayAsync(TimeSpan.FromMilliseconds(10), stop);
            }
        }
    });

    private sealed class Component(ReplicaNodeStops subject, StopLab lab, IPlatform platform, ReplicaNode node, ObservedState state)
        : StopComponent
    {
        private readonly Situation _situation = SituationOf(lab);
        private readonly List<ClientLink> _clients = [];
        private bool _isStopping;
        private TimeSpan _handoverTime;

        public override string State => node.Status switch
        {
            _ when node.Completion.IsFaulted => "failed",
            _ when state.HasUnappliedEntries => "applying",
            { Role: ConsensusRole.Leader } when _situation == Situation.SendingState && subject._latecomer is { Status.AppliedIndex: 0 } =>
                "sending a state",
            { Role: ConsensusRole.Leader } => "leading",
            { Role: ConsensusRole.Follower, Leader: not null, AppliedIndex: 0 } when _situation == Situation.TakingState =>
                "taking a state",
            { Role: ConsensusRole.Follower, Leader: not null } => "following",
            _ => "electing",
        };

        public override Task Completion => node.Completion;

        private bool HasUnansweredCalls => _clients.Exists(static client => client.Unanswered > 0);

        public override Task StartAsync(CancellationToken cancellationToken) => node.StartAsync(cancellationToken);

        // A leader answers so quickly that a stop meets a call of each kind only if the followers are unreachable.
        public override async Task BeforeStopAsync()
        {
            bool isFirstStop = !_isStopping;
            _isStopping = true;
            bool hasFollowers = _situation is Situation.Serving or Situation.Founding or Situation.KeepingState;
            if (isFirstStop && hasFollowers && node.Status is { Role: ConsensusRole.Leader })
            {
                lab.World.Network.CutAll(lab.Peers[0]);
                lab.World.Network.CutAll(lab.Peers[1]);

                // No successor can answer now, so the stop may wait for the whole handover limit.
                _handoverTime = ClusterAround.Options(1, 1).HandoverLimit;
                await platform.Clock.DelayAsync(2 * Think, StopLab.Uncancelled);
            }
        }

        public override async Task StopAsync(int way)
        {
            _clients.AddRange(node.ListAccepted().Select(static accepted => accepted.Client).OfType<ClientLink>());
            if (HasUnansweredCalls)
            {
                lab.World.Count(Answering);
            }

            Func<TimeSpan> elapsed = lab.TimeStop();
            await node.StopAsync();
            if (lab.Plan.Fault == StopFault.None && _situation is not (Situation.Lagging or Situation.Failing))
            {
                TimeSpan shortestLimit = ClusterAround.Options(1, 1).DrainLimit;
                lab.Require(
                    elapsed() - _handoverTime < shortestLimit, "stop.needs-timeout", "a stop without any fault waited for a timeout");
            }
        }

        public override async Task ReachStateAsync()
        {
            if (_situation == Situation.Serving)
            {
                await platform.Clock.DelayAsync(Late, StopLab.Uncancelled);
            }

            if (_situation is Situation.TakingState or Situation.SendingState)
            {
                // A transfer is short compared with the moments of the stops, so these count from its start.
                ReplicaNode? Receiver() => _situation == Situation.TakingState ? node : subject._latecomer;
                await StopLab.WaitUntilAsync(platform, () => Receiver()?.Status.Leader is not null, 2 * Late);
            }

            if (_situation == Situation.KeepingState)
            {
                await platform.Clock.DelayAsync(2 * Late, StopLab.Uncancelled);
                lab.Peers[1].Crash();
            }

            if (_situation is Situation.Lagging or Situation.Failing)
            {
                await StopLab.WaitUntilAsync(platform, () => state.CommittedIndex > 20, 2 * Late);
                lab.Machine.Disk.Faults = lab.Machine.Disk.Faults with { Read = DiskLatency.Around(Think) };
                await platform.Clock.DelayAsync(10 * Think, StopLab.Uncancelled);
            }

            if (_situation == Situation.Failing)
            {
                // Queries wait for the entries before them, so those that run at the failure have been sent some time ago.
                await platform.Clock.DelayAsync(lab.Plan.Seed % 10 * Think, StopLab.Uncancelled);
                lab.Machine.Disk.FailFromNowOn(DiskFaultKind.FailedFlush);
                await platform.Clock.DelayAsync(3 * Think, StopLab.Uncancelled);
            }
        }

        public override void CheckStopped()
        {
            StateChecks.RequireReleased(lab.Machine, state.Machine);
            if (_situation != Situation.Failing && lab.Plan.Fault < StopFault.SlowDisk)
            {
                lab.Require(!state.HasUnappliedEntries, "stop.work-dropped", "the node has stopped without applying a committed entry");
                lab.Require(!HasUnansweredCalls, "stop.call-pending", "the node has stopped without answering an accepted request");
            }
        }

        // Only a disk failure during startup is thrown; later failures end the node instead.
        public override bool IsAnswer(Exception exception) =>
            lab.Plan.Fault >= StopFault.SlowDisk && (IsDiskFailure(exception) || exception is WriteAheadLogException or LsmException);

        public override bool IsRefusal(Exception exception) => exception is OperationCanceledException;
    }
}
