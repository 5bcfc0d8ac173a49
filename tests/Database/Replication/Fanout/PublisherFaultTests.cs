using SimGraph.Cluster.Consensus;
using SimGraph.Properties;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Forwarding;
using SimGraph.Replication.Fanout.Health;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Replication.Fanout;

public sealed class PublisherFaultTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly GraphCommand Create = new(new CreateNode(LabelSet.Empty, PropertyMap.Empty));
    private static readonly TimeSpan Settle = TimeSpan.FromSeconds(3);

    [Fact]
    public void A_forwarded_write_whose_answer_and_session_are_lost_is_not_applied_twice()
    {
        var cluster = new FixedCluster(3, flushEntries: 1000) { State = new() { SessionsMax = 1 } };
        Run(cluster, async (world, members, platform) =>
        {
            Machine leader = members.Single(static member => member.Node.Status.Role == ConsensusRole.Leader).Machine;
            Machine follower = members.First(member => member.Machine != leader).Machine;
            var forwarder = new ForwardingClient(
                platform, new() { Name = "f", Targets = [FixedCluster.Target(follower.Name)], ReplyLimit = TimeSpan.FromSeconds(20) });
            var other = new GraphClient(platform, cluster.Client());
            await forwarder.WriteAsync(Create, None);

            // The leader applies the write. The follower gets no response, and retries after the session has been evicted.
            world.Network.Partition(leader, follower, PartitionDirection.FirstToSecond);
            Task<GraphOutcome> write = forwarder.WriteAsync(Create, None);
            await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(200), None);
            await other.WriteAsync(Create, None);
            await platform.Clock.DelayAsync(cluster.Client().RequestLimit, None);
            world.Network.HealAll();

            await Assert.ThrowsAsync<OutcomeUnknownException>(() => write);
            Assert.Equal(new CountAnswer(3), await other.ReadAsync(new CountNodes(), None));
            await forwarder.StopAsync();
            await other.StopAsync();
        });
    }

    [Fact]
    public void A_forwarded_write_succeeds_although_the_first_two_targets_are_down()
    {
        var cluster = new FixedCluster(5, flushEntries: 1000);
        Run(cluster, async (_, members, platform) =>
        {
            string[] hosts = [.. members.OrderBy(static member => member.Node.Status.Role == ConsensusRole.Leader)
                .Select(static member => member.Machine.Name)];
            members.FindAll(member => hosts.Take(2).Contains(member.Machine.Name)).ForEach(static member => member.Machine.Crash());
            var forwarder = new ForwardingClient(platform, new() { Name = "f", Targets = [.. hosts.Select(FixedCluster.Target)] });

            Assert.True((await forwarder.WriteAsync(Create, None)).IsApplied);
            await forwarder.StopAsync();
        });
    }

    [Fact]
    public void A_read_replica_gets_its_state_although_a_read_of_the_member_fails()
    {
        var cluster = new FixedCluster(1, flushEntries: 8) { State = new() { Tree = new() { Folder = "state", BlockCacheBytes = 0 } } };
        Run(cluster, async (_, members, platform) =>
        {
            var client = new GraphClient(platform, cluster.Client());
            for (int i = 0; i < 40; i++)
            {
                await client.WriteAsync(Create, None);
            }

            await client.StopAsync();
            await platform.Clock.DelayAsync(Settle, None);
            members[0].Machine.Disk.FailNext(DiskFaultKind.ReadError);
            var replica = new ReadReplica(platform, cluster.ReadReplica("r"));
            await replica.StartAsync(None);
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(30), None);

            Assert.Equal(new CountAnswer(40), (await replica.AskAsync(new CountNodes(), None)).Answer);
            await replica.StopAsync();
        });
    }

    [Fact]
    public void A_complete_transfer_does_not_make_other_read_replicas_wait()
    {
        var cluster = new FixedCluster(1, flushEntries: 8);
        Run(cluster, async (world, _, platform) =>
        {
            var client = new GraphClient(platform, cluster.Client());
            for (int i = 0; i < 40; i++)
            {
                await client.WriteAsync(Create, None);
            }

            await client.StopAsync();
            PublisherOptions limits = cluster.Publisher(cluster.Hosts.Single());
            for (int number = 0; number <= limits.TransfersMax; number++)
            {
                string name = $"r{number}";
                await world.AddMachine(name, new MachineOptions()).Boot(async (own, _) =>
                {
                    var replica = new ReadReplica(own, cluster.ReadReplica(name));
                    await replica.StartAsync(None);
                    await own.Clock.DelayAsync(limits.TransferIdleLimit / (limits.TransfersMax + 2), None);

                    Assert.Equal(new CountAnswer(40), (await replica.AskAsync(new CountNodes(), None)).Answer);
                    await replica.StopAsync();
                }).Exited;
            }
        });
    }

    [Fact]
    public void A_read_replica_leaves_a_member_that_is_cut_off_from_the_majority()
    {
        var cluster = new FixedCluster(3, flushEntries: 1000);
        Run(cluster, async (world, members, platform) =>
        {
            var replica = new ReadReplica(platform, cluster.ReadReplica("r"));
            await replica.StartAsync(None);
            await platform.Clock.DelayAsync(Settle, None);
            Machine source = members.Single(member => member.Machine.Name == replica.Status.Source.Host).Machine;
            members.FindAll(member => member.Machine != source).ForEach(member => world.Network.Partition(source, member.Machine));
            var client = new GraphClient(platform, cluster.Client());
            await client.WriteAsync(Create, None);
            await client.StopAsync();
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(30), None);

            Assert.Equal(new CountAnswer(1), (await replica.AskAsync(new CountNodes(), None)).Answer);
            Assert.Equal(1, replica.Status.SourceChanges);
            await replica.StopAsync();
        });
    }

    [Fact]
    public void A_read_replica_leaves_a_member_whose_state_hangs() => LeaveFollower(
        new FixedCluster(3, flushEntries: 1000) { State = new() { Tree = new() { Folder = "state", MemtableBytes = 2048 } } },
        StallState, static status => status.IsStateStalled);

    [Fact]
    public void A_read_replica_leaves_a_member_whose_log_is_full() => LeaveFollower(
        new FixedCluster(3, flushEntries: 1000)
        {
            // Node 1 leads, and keeps all entries, so it sends no snapshot.
            Configure = static options => options.Self.Value == 1 ? options with { ElectionTimeout = options.HeartbeatInterval * 3 }
                : options with { ElectionTimeout = TimeSpan.FromSeconds(1), LogBytesMax = 4096, RequestBytesMax = 512 },
        },
        StallState, static status => status.IsLogFull);

    [Fact]
    public void A_read_replica_leaves_a_member_that_cannot_take_a_snapshot() => LeaveFollower(
        new FixedCluster(3, flushEntries: 8) { Configure = static options => options with { SnapshotBytesMax = 256 } },
        static (source, leader) => source.World.Network.Partition(source, leader), static status => status.AppliedIndex < 100);

    [Fact]
    public void A_read_replica_leaves_a_member_whose_answers_do_not_reach_the_leader() => LeaveFollower(
        new FixedCluster(3, flushEntries: 1000),
        static (source, leader) =>
        {
            source.Process!.Starve("peers", TimeSpan.FromSeconds(25));
            leader.World.Network.ResetConnections(leader);
        },
        static status => status.AppliedIndex < 100);

    private static void StallState(Machine source, Machine leader) => source.Disk.StallFor(TimeSpan.FromSeconds(25), "state");

    /// <summary>Disturbs a replica's source while a client writes. That member still hears its leader afterwards.</summary>
    private static void LeaveFollower(FixedCluster cluster, Action<Machine, Machine> disturb, Predicate<ReplicaStatus> isStuck) =>
        Run(cluster, async (world, members, platform) =>
        {
            Machine leader = members.Single(static member => member.Node.Status.Role == ConsensusRole.Leader).Machine;
            IEnumerable<FanoutSource> followers = cluster.Hosts.Where(host => host != leader.Name).Select(FixedCluster.Source);
            var replica = new ReadReplica(platform, cluster.ReadReplica("r") with { Sources = [.. followers] });
            await replica.StartAsync(None);
            await platform.Clock.DelayAsync(Settle, None);
            (Machine source, ReplicaNode node) = members.Single(member => member.Machine.Name == replica.Status.Source.Host);
            disturb(source, leader);
            await FillAsync(cluster, platform);
            world.Network.HealAll();
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(15), None);

            Assert.True(node.Status.Leader is not null && isStuck(node.Status), node.Status.ToString());
            Assert.Equal(new CountAnswer(100), (await replica.AskAsync(new CountNodes(), None)).Answer);
            await replica.StopAsync();
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(10), None);
        });

    [Fact]
    public void A_read_replica_stays_healthy_while_no_member_has_a_leader()
    {
        var cluster = new FixedCluster(2, flushEntries: 1000);
        Run(cluster, async (world, members, platform) =>
        {
            var replica = new ReadReplica(platform, cluster.ReadReplica("r"));
            await replica.StartAsync(None);
            await platform.Clock.DelayAsync(Settle, None);
            world.Network.Partition(members[0].Machine, members[1].Machine);
            for (int check = 0; check < 300; check++)
            {
                await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(100), None);
                Assert.NotEqual(ReplicaHealth.None, replica.Status.Health);
            }

            Assert.InRange(replica.Status.SourceChanges, 2, 6);
            await replica.StopAsync();
        });
    }

    [Fact]
    public void A_member_ends_at_damage_in_the_state_that_it_sends_to_a_read_replica()
    {
        var cluster = new FixedCluster(1, flushEntries: 8) { State = new() { Tree = new() { Folder = "state", BlockCacheBytes = 0 } } };
        Run(cluster, async (_, members, platform) =>
        {
            await FillAsync(cluster, platform);
            DamageTables(members[0].Machine);
            var replica = new ReadReplica(platform, cluster.ReadReplica("r"));
            await replica.StartAsync(None);
            await platform.Clock.DelayAsync(Settle, None);

            Assert.IsType<LsmCorruptException>(members[0].Node.Completion.Exception?.InnerException);
            await replica.StopAsync();
        });
    }

    [Fact]
    public void An_idle_read_replica_ends_at_damage_that_an_export_finds() => FindDamageByExport(isAskedNext: false);

    [Fact]
    public void The_query_at_which_a_read_replica_notices_damage_is_refused() => FindDamageByExport(isAskedNext: true);

    private static void FindDamageByExport(bool isAskedNext)
    {
        var cluster = new FixedCluster(1, flushEntries: 8) { State = new() { Tree = new() { Folder = "state", BlockCacheBytes = 0 } } };
        Run(cluster, async (world, _, platform) =>
        {
            await FillAsync(cluster, platform);
            var replica = new ReadReplica(platform, cluster.ReadReplica("r"));
            await replica.StartAsync(None);
            await platform.Clock.DelayAsync(Settle, None);
            DamageTables(world.Machines.Single(static machine => machine.Name == "user"));

            LsmCorruptException found = await Assert.ThrowsAsync<LsmCorruptException>(
                () => replica.Graph!.ExportAsync(Stream.Null, at: null, None));
            Task? query = isAskedNext ? replica.AskAsync(new CountNodes(), None) : null;
            await platform.Clock.DelayAsync(Settle, None);

            Assert.Equal(isAskedNext, query?.Exception?.InnerException is ObjectDisposedException);
            Assert.Equal(found.File, Assert.IsType<LsmCorruptException>(replica.Completion.Exception?.InnerException).File);
            await replica.StopAsync();
        });
    }

    private static async Task FillAsync(FixedCluster cluster, IPlatform platform)
    {
        var client = new GraphClient(platform, cluster.Client());
        for (int i = 0; i < 100; i++)
        {
            await client.WriteAsync(Create, None);
        }

        await client.StopAsync();
        await platform.Clock.DelayAsync(Settle, None);
    }

    private static void DamageTables(Machine machine)
    {
        foreach (string table in machine.Disk.Files().Where(static path => path.EndsWith(".sst", StringComparison.Ordinal)))
        {
            Assert.True(machine.Disk.FlipBit(table, offset: 20, bit: 0));
        }
    }

    private static void Run(FixedCluster cluster, Func<World, List<(Machine Machine, ReplicaNode Node)>, IPlatform, Task> test)
    {
        RunResult result = Worlds.Run(1, async (world, harness) =>
        {
            List<(Machine Machine, ReplicaNode Node)> members = [];
            foreach (string host in cluster.Hosts)
            {
                Machine machine = world.AddMachine(host, StrictMachines.Options);
                machine.Boot(async (platform, stop) =>
                {
                    // One worker, so that the next write finds its connection open.
                    var publisher = new CommittedPublisher(platform, cluster.Publisher(host) with { ForwardersMax = 1 });
                    var node = new ReplicaNode(platform, cluster.Member(host), publisher.Tap()).TellToFound(CancellationToken.None);
                    members.Add((machine, node));
                    await node.StartAsync(stop);
                    await publisher.StartAsync(node, stop);
                    await Worlds.UntilStoppedAsync(stop);
                    await publisher.StopAsync();
                    await node.StopAsync();
                });
            }

            await harness.Clock.DelayAsync(Settle, None);
            await world.AddMachine("user", new MachineOptions()).Boot((platform, _) => test(world, members, platform)).Exited;
            foreach ((Machine machine, _) in members)
            {
                await machine.StopAsync(Worlds.StopTimeout);
            }
        }, static options => options with { ChancePoints = false });
        Assert.True(result.Violation is null, result.Violation?.Message);
    }
}
