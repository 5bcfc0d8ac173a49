using System.Buffers;
using System.Collections.Immutable;
using System.Net.Sockets;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class ReplicaLifecycleTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Stop_before_start_is_final_and_a_second_stop_does_nothing()
    {
        await using var cluster = new LoopbackCluster(1);
        var node = new ReplicaNode(cluster.Platform(1), cluster.Options(1)).TellToFound(CancellationToken.None);
        await node.StopAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => node.StartAsync(Cancellation));
        await node.StopAsync();
        await node.Completion;
    }

    [Fact]
    public async Task Stop_while_starting_leaves_the_port_and_the_files_free()
    {
        await using var cluster = new LoopbackCluster(1);
        for (int round = 0; round < 20; round++)
        {
            var node = new ReplicaNode(cluster.Platform(1), cluster.Options(1)).TellToFound(CancellationToken.None);
            Task starting = Task.Run(() => node.StartAsync(Cancellation), Cancellation);
            await Task.WhenAll(Task.Run(node.StopAsync, Cancellation), Task.Run(node.StopAsync, Cancellation));
            await Task.WhenAny(starting);
            await node.Completion.ContinueWith(_ => { }, Cancellation, TaskContinuationOptions.None, TaskScheduler.Default);
        }

        await cluster.StartAsync(1);
        Assert.Equal(0, await CountAsync(cluster.Client()));
    }

    [Fact]
    public void A_defect_in_the_event_loop_ends_the_node_and_is_reported_to_the_task_host()
    {
        var reported = new List<Exception>();
        RunResult result = Worlds.Run(1, async (world, _) =>
        {
            Machine machine = world.AddMachine("n1", new MachineOptions());
            machine.ExpectsTaskFailure = failure =>
            {
                reported.Add(failure);
                return true;
            };
            await machine.Boot(async (platform, stopping) =>
            {
                var address = new NetworkAddress("n1", 7000);
                var options = new ReplicaOptions
                {
                    Self = new NodeId(1),
                    Members = ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(new NodeId(1), address),
                    AdvertisedAddress = address,
                };
                var node = new ReplicaNode(platform, options, new DefectiveObserver()).TellToFound(CancellationToken.None);
                await node.StartAsync(stopping);
                await Assert.ThrowsAsync<NotSupportedException>(() => node.Completion);
                await node.StopAsync();
            }).Exited;
        });
        Assert.Null(result.Violation);
        Assert.IsType<NotSupportedException>(Assert.Single(reported));
    }

    [Fact]
    public async Task A_second_start_is_refused()
    {
        await using var cluster = new LoopbackCluster(1);
        ReplicaNode node = await cluster.StartAsync(1);
        await Assert.ThrowsAsync<InvalidOperationException>(() => node.StartAsync(Cancellation));
        Assert.Equal(0, await CountAsync(cluster.Client()));
    }

    [Fact]
    public async Task A_start_at_a_taken_port_fails_and_leaves_nothing_open()
    {
        await using var cluster = new LoopbackCluster(1);
        ReplicaNode first = await cluster.StartAsync(1);
        var second = new ReplicaNode(cluster.Platform(2), cluster.Options(1)).TellToFound(CancellationToken.None);
        await Assert.ThrowsAsync<NetworkException>(() => second.StartAsync(Cancellation));
        await Assert.ThrowsAsync<NetworkException>(() => second.Completion);
        await second.StopAsync();
        await first.StopAsync();

        // The next node can use the same folder and port.
        var third = new ReplicaNode(cluster.Platform(2), cluster.Options(1)).TellToFound(CancellationToken.None);
        await third.StartAsync(Cancellation);
        Assert.Equal(0, await CountAsync(cluster.Client()));
        await third.StopAsync();
    }

    [Fact]
    public async Task Silent_and_garbage_sending_connections_block_neither_service_nor_stop()
    {
        await using var cluster = new LoopbackCluster(1);
        await cluster.StartAsync(1);
        NetworkAddress address = cluster.Members.Values.First();
        using var silent = new TcpClient();
        using var garbage = new TcpClient();
        await silent.ConnectAsync(address.Host, address.Port, Cancellation);
        await garbage.ConnectAsync(address.Host, address.Port, Cancellation);
        await garbage.GetStream().WriteAsync(new byte[100_000], Cancellation);
        Assert.Equal(0, await CountAsync(cluster.Client()));
        await cluster.StopAllAsync();
        Assert.Equal(0, await ReadToEndAsync(silent.GetStream()));
    }

    [Fact]
    public void A_client_that_waits_is_answered_when_its_node_stops() => SimulatedCluster.Run(3, async cluster =>
    {
        int leader = await cluster.LeaderAsync();
        NetworkAddress address = SimulatedCluster.AddressOf(leader);
        foreach (int other in cluster.Machines.Keys.Where(node => node != leader))
        {
            cluster.World.Network.Partition(cluster.Machines[leader], cluster.Machines[other]);
        }

        ResponseStatus? answer = null;
        Task client = cluster.UseAsync(async (_, platform) =>
        {
            var hello = new HandshakeRequest(HandshakeRequest.CurrentVersion, HandshakeRole.Client, 0, 0, "simgraph");
            var limits = new DialLimits(Worlds.StopTimeout, Worlds.StopTimeout, 1024);
            DialledConnection dialled = await DialledConnection.DialAsync(platform, address, hello, limits, CancellationToken.None);
            await using IConnection connection = dialled.Connection;
            var caller = new ClientConnection(dialled, address, new FrameWriter(), platform.Clock.Elapsed(), TimeSpan.MaxValue);
            var command = new ArrayBufferWriter<byte>();
            ClientCommand.OpenSession.Encode(command);
            answer = (await caller.AskAsync(new(1, RequestKind.Command, command.WrittenMemory), CancellationToken.None)).Status;
        });

        // The isolated leader cannot commit the command, and stops before it would step down.
        await cluster.UntilAsync(() => cluster.Nodes[leader].Status.WaitingRequests == 1 || client.IsCompleted);
        Assert.Null(answer);
        Assert.Equal(ConsensusRole.Leader, cluster.Nodes[leader].Status.Role);
        await cluster.Machines[leader].StopAsync(Worlds.StopTimeout);
        await client;
        Assert.Equal(ResponseStatus.OutcomeUnknown, answer);
    });

    [Fact]
    public async Task A_node_without_a_leader_refuses_commands_and_closes_its_connections_when_it_stops()
    {
        await using var cluster = new LoopbackCluster(3);
        await cluster.StartAsync(1);
        NetworkAddress address = cluster.Members.Values.First();
        var hello = new HandshakeRequest(HandshakeRequest.CurrentVersion, HandshakeRole.Client, 0, 0, "simgraph");
        var limits = new DialLimits(RealTime.NoTimeout, RealTime.NoTimeout, 1024);
        DialledConnection dialled = await DialledConnection.DialAsync(cluster.Platform(0), address, hello, limits, Cancellation);
        await using IConnection connection = dialled.Connection;
        var caller = new ClientConnection(dialled, address, new FrameWriter(), openedAt: default, TimeSpan.MaxValue);

        // One node of three cannot become leader, so it responds with NotLeader immediately.
        ClientResponse response = await caller.AskAsync(new ClientRequest(1, RequestKind.Command, new byte[] { 1 }), Cancellation);
        Assert.Equal(ResponseStatus.NotLeader, response.Status);
        await cluster.StopAllAsync();
        await Assert.ThrowsAsync<NetworkException>(
            () => caller.AskAsync(new ClientRequest(2, RequestKind.Command, new byte[] { 1 }), Cancellation));
    }

    [Fact]
    public async Task A_stopped_client_refuses_requests_and_leaks_nothing()
    {
        await using var cluster = new LoopbackCluster(1);
        await cluster.StartAsync(1);
        GraphClient client = cluster.Client();
        Assert.Equal(0, await CountAsync(client));
        await Task.WhenAll(client.StopAsync(), client.StopAsync());
        await Assert.ThrowsAsync<ObjectDisposedException>(() => CountAsync(client));
    }

    private static async Task<long> CountAsync(GraphClient client) =>
        Assert.IsType<CountAnswer>(await client.ReadAsync(new CountNodes(), Cancellation)).Count;

    private static async Task<int> ReadToEndAsync(NetworkStream stream)
    {
        try
        {
            return await stream.ReadAsync(new byte[16], Cancellation);
        }
        catch (IOException)
        {
            // A reset also ends the stream.
            return 0;
        }
    }

    private sealed class DefectiveObserver : IReplicaObserver
    {
        public void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
        {
        }

        public void RoleChanged(ConsensusRole role, ulong term, NodeId? leader)
        {
        }

        public void Committed(LogEntry entry) => throw new NotSupportedException("a defect");

        public void Applied(LogEntry entry, ReplicatedStateMachine state)
        {
        }

        public void StateFlushed(LogPosition position)
        {
        }

        public void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state)
        {
        }
    }
}
