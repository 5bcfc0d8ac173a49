using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Coyote.Platform;
using SimGraph.Coyote.Tests.Harness;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;

namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>A cluster of three real nodes and its clients, for one schedule. Only the scenario's main task calls it.</summary>
internal sealed class ThreeNodes
{
    /// <summary>A timeout that no schedule reaches, so that it cannot hide a lost wake-up.</summary>
    internal static readonly TimeSpan Never = TimeSpan.FromHours(1);

    private readonly CoyoteSite _site = new();
    private readonly List<ClusterWriter> _writers = [];
    private readonly List<Task> _work = [];

    /// <param name="flushEntries">The entries between two flushes of a node's state.</param>
    /// <param name="hasFaults">Whether nodes can crash and links can be cut, which costs steps at each connection.</param>
    internal ThreeNodes(int flushEntries, bool hasFaults)
    {
        Links = hasFaults ? new ClusterLinks() : null;
        Driver = new ScheduleDriver(_site);
        ImmutableSortedDictionary<NodeId, NetworkAddress> addresses = Enumerable.Range(1, 3)
            .ToImmutableSortedDictionary(id => new NodeId(id), id => new NetworkAddress($"node{id}", 1));
        Members = [.. addresses.Select(member => new ClusterMember(
            AddMachine(member.Value.Host), OptionsOf(member.Key, addresses) with { FlushEntries = flushEntries }, History, Links))];
    }

    internal ScheduleDriver Driver { get; }

    internal ClusterHistory History { get; } = new();

    internal ImmutableArray<ClusterMember> Members { get; private set; }

    internal ClusterLinks? Links { get; }

    internal ClusterMember Leader => Members[History.Leader - 1];

    internal ClientOptions ClientOptions => new()
    {
        Addresses = [.. Members.OrderBy(member => member != Leader).Select(member => member.Address)],
        RetryDelayMin = TimeSpan.FromMilliseconds(500),
        OperationLimit = Never,
    };

    internal CoyotePlatform AddMachine(string name) => _site.AddMachine(name, History);

    internal void ResetConnections()
    {
        History.Note("a reset of all connections");
        _site.ResetConnections();
    }

    /// <summary>Cuts the power of these members in the same step. The caller must stop their dead processes.</summary>
    internal void Crash(ClusterMember[] members)
    {
        CoyotePlatform[] rebooted = Array.ConvertAll(members, member => AddMachine(member.Address.Host));
        foreach ((ClusterMember member, CoyotePlatform machine) in members.Zip(rebooted))
        {
            Members = Members.Replace(member, member.Crash(machine, () => Driver.Choose(4) == 0));
        }
    }

    internal ClusterMember ChooseMember() => Members[Driver.Choose(Members.Length)];

    /// <summary>
    /// Starts a majority or all members, and waits until they have applied the first entry of a new leader. They then know each other's
    /// folders too, without which two of them could not replace it.
    /// </summary>
    internal Task StartAsync(ImmutableArray<ClusterMember> members) => JoinAsync(members, History.Term + 1);

    /// <summary>Starts all members, and returns before any has a leader.</summary>
    internal Task StartWithoutLeaderAsync() => Driver.WithoutPreemptionAsync(() => StartEachAsync(Members));

    /// <summary>Starts the members that have crashed.</summary>
    internal Task RestartAsync() =>
        Driver.WithoutPreemptionAsync(() => StartEachAsync(Members.RemoveAll(static member => member.State.Life != MemberLife.Stopped)));

    /// <summary>Runs until the concurrent work has ended.</summary>
    internal Task FinishWorkAsync(string expected) => Driver.FinishAsync(expected, _work.ToArray());

    /// <summary>Adds a client whose session is open, and whose first write is acknowledged.</summary>
    internal async Task<ClusterWriter> AddWriterAsync()
    {
        var writer = new ClusterWriter(new GraphClient(AddMachine($"client{_writers.Count}"), ClientOptions), History);
        _writers.Add(writer);
        await WriteAsync(writer);
        return writer;
    }

    internal Task WriteAsync(ClusterWriter writer) => Driver.WithoutPreemptionAsync(async () =>
    {
        await Driver.FinishAsync("a write is acknowledged", writer.WriteAsync());
        Driver.RunUntilBlocked();
    });

    /// <summary>Starts concurrent work, which must end when the cluster has stopped.</summary>
    internal void Begin(Func<Task> work) => _work.Add(Task.Run(work));

    /// <summary>Lets all clients write, and returns when the first of those writes is in a log.</summary>
    internal void BeginWrites(int each)
    {
        ulong before = Members.Max(member => member.LastPersisted);
        foreach (ClusterWriter writer in _writers)
        {
            Begin(() => writer.WriteAndReadAsync(each));
        }

        Driver.RunUntil("a write reaches a log", () => Members.Any(member => member.LastPersisted > before));
    }

    /// <summary>Stops all nodes and clients concurrently, and checks that they leave nothing.</summary>
    internal async Task StopAsync()
    {
        Task[] stops =
        [
            .. Members.Select(member => Task.Run(member.StopAsync)),
            .. _writers.Select(writer => Task.Run(writer.StopAsync)),
        ];
        await Driver.FinishAsync("every stop returns", stops);
        await FinishWorkAsync("every call ends after the stop");
        _site.AssertNothingLeft();
        foreach (ClusterMember member in Members)
        {
            member.AssertReleased();
        }
    }

    /// <summary>
    /// Starts the stopped nodes again, and checks their graphs. Any majority must have every acknowledged write. But before the first
    /// write, or until it knows the folders of its members, the rules for empty folders may keep it from electing a leader alone.
    /// </summary>
    internal Task CheckRecoveryAsync() => Driver.WithoutPreemptionAsync(async () =>
    {
        ClusterMember last = ChooseMember();
        ImmutableArray<ClusterMember> first = Members.Remove(last);
        first = History.AcknowledgedIndex > 0 && first.All(member => first.All(member.KnowsFolderOf)) ? first : Members;
        await StartAsync(first);
        await JoinAsync(Members.RemoveRange(first), History.Term);
        foreach (ClusterMember member in Members)
        {
            await Driver.FinishAsync("the graph is read", member.CheckWritesAsync());
        }

        await StopAsync();
    });

    private Task JoinAsync(ImmutableArray<ClusterMember> members, ulong term) => Driver.WithoutPreemptionAsync(async () =>
    {
        await StartEachAsync(members);
        Driver.RunUntil("the nodes follow a leader", () => History.Term >= term && members.All(member => member.LastApplied.Term >= term));
        Driver.RunUntil("the leader records their folders", () => members.All(member => members.All(member.KnowsFolderOf)));
    });

    private async Task StartEachAsync(ImmutableArray<ClusterMember> members)
    {
        foreach (ClusterMember member in members)
        {
            await Driver.FinishAsync("a node starts", member.StartAsync());
        }
    }

    private static ReplicaOptions OptionsOf(NodeId self, ImmutableSortedDictionary<NodeId, NetworkAddress> members) => new()
    {
        Self = self,
        Members = members,
        ElectionTimeout = TimeSpan.FromSeconds(3),
        ReconnectDelayMin = TimeSpan.FromMilliseconds(500),
        SnapshotChunkBytes = 128,
        ConnectLimit = Never,
        HandshakeLimit = Never,
        WriteLimit = Never,
        IdleLimit = Never,
        StopLimit = Never,
    };
}
