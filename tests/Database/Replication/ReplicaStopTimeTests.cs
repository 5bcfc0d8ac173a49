using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Randomness;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Log;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Stops.Components;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class ReplicaStopTimeTests
{
    [Fact]
    public void The_stop_bound_includes_the_stop_of_discovery()
    {
        ReplicaOptions plain = ClusterAround.Options(1, 1);
        ReplicaOptions discovering = plain with { Discovery = new() { ListenAddress = ClusterAround.AddressOf(1, 7001) } };
        Assert.Equal(plain.CloseBound + (2 * discovering.Discovery.Of(discovering).StopLimit), discovering.CloseBound);
    }

    [Fact]
    public void A_stop_does_not_wait_for_a_loop_that_a_defect_has_ended() => Assert.Null(Worlds.Run(1, static async (world, _) =>
        await world.AddMachine("n1", new()).Boot(static async (platform, stop) =>
        {
            ReplicaOptions options = ClusterAround.Options(1, 1);
            var tolerant = new TolerantPlatform(platform);
            var node = new ReplicaNode(tolerant, options, new DefectiveObserver()).TellToFound(CancellationToken.None);
            await node.StartAsync(stop);
            await platform.Clock.DelayAsync(options.ElectionTimeout * 10, stop);
            Assert.IsType<NotSupportedException>(tolerant.Failure);
            TimeSpan begun = platform.Clock.Elapsed();
            await node.StopAsync();
            Assert.InRange(platform.Clock.Elapsed() - begun, TimeSpan.Zero, options.StopLimit / 2);
        }).Exited).Violation);

    private sealed class DefectiveObserver : IReplicaObserver
    {
        public void Applied(LogEntry entry, ReplicatedStateMachine state) => throw new NotSupportedException("a defect");

        public void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
        {
        }

        public void RoleChanged(ConsensusRole role, ulong term, NodeId? leader)
        {
        }

        public void Committed(LogEntry entry)
        {
        }

        public void StateFlushed(LogPosition position)
        {
        }

        public void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state)
        {
        }
    }

    /// <summary>Records the failure of a task, which would otherwise end the simulation.</summary>
    private sealed class TolerantPlatform(IPlatform platform) : IPlatform, ITaskHost
    {
        public Exception? Failure { get; private set; }

        public string MachineName => platform.MachineName;

        public TimeProvider Clock => platform.Clock;

        public INetwork Network => platform.Network;

        public IMessageSockets Messaging => platform.Messaging;

        public IDisk Disk => platform.Disk;

        public ITaskHost Tasks => this;

        public IRandomSource Random => platform.Random;

        public IProbes Probes => platform.Probes;

        public ILoggerFactory Logging => platform.Logging;

        public INameResolver Names => platform.Names;

        public Task StartAsync(ScopedTask task, Func<Task> body) => platform.Tasks.StartAsync(task, body);

        public void ReportFailure(ScopedTask task, Exception exception) => Failure = exception;
    }
}
