using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Tracing;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Fanout;

/// <summary>The program of a member that publishes its entries.</summary>
internal sealed class FanoutMember(Machine machine, ReplicaOptions options, PublisherOptions publishing, FanoutChecker checker)
    : IMachineProgram
{
    private readonly CutLogCheck _cuts = new(machine);
    private static readonly TimeSpan NodeOutlivesPublisher = TimeSpan.FromMilliseconds(300);

    public Machine Machine => machine;

    /// <summary>The node of the latest process.</summary>
    public ReplicaNode? Node { get; private set; }

    /// <summary>The state machine of the running process.</summary>
    public ReplicatedStateMachine? State { get; private set; }

    public CommittedPublisher? Publisher { get; private set; }

    public string Describe() => machine.IsOn ? $"{machine.Name}: {State?.AppliedIndex}" : $"{machine.Name}: off";

    public void Boot()
    {
        Node = null;
        State = null;
        Publisher = null;
        machine.Boot(RunAsync);
    }

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        var publisher = new CommittedPublisher(platform, publishing);
        IReplicaObserver observer = _cuts.Watch(options, publisher.Tap(new Observer(this)));
        var node = new ReplicaNode(platform, options, ReplicaTrace.Around(machine, observer));
        Node = node;
        Publisher = publisher;
        await HostedPrograms.RunAsync(
            platform,
            async () =>
            {
                await node.StartAsync(stop);
                await publisher.StartAsync(node, stop);
                await HostedPrograms.UntilEitherAsync(node.Completion, stop);
            },
            async random =>
            {
                if (random.Next(4) == 0)
                {
                    // The other order must be safe too: the publisher then calls a node that has stopped.
                    await node.StopAsync();
                }

                await HostedPrograms.StopAsync(publisher.StopAsync, random);
                if (random.Next(2) == 0)
                {
                    // The node must keep running without its publisher.
                    await platform.Clock.DelayAsync(NodeOutlivesPublisher, Uninterrupted.Token);
                }

                await node.StopAsync();
                StateChecks.RequireReleased(machine, State);
            },
            stop);
    }

    private sealed class Observer(FanoutMember member) : IReplicaObserver
    {
        public void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
        {
            member.State = state;
            member.Reached();
        }

        public void RoleChanged(ConsensusRole role, ulong term, NodeId? leader)
        {
        }

        public void Committed(LogEntry entry)
        {
        }

        public void Applied(LogEntry entry, ReplicatedStateMachine state) => member.Reached();

        public void StateFlushed(LogPosition position)
        {
        }

        public void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state)
        {
            member.State = state;
            member.Reached();
        }
    }

    private void Reached() => checker.Reached(machine.Name, State!, isMember: true, "applying its log or a snapshot");
}
