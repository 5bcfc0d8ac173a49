using System.Collections.Immutable;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Cluster.Consensus;
using SimGraph.Coyote.Platform;
using SimGraph.Coyote.Tests.Harness;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Node;
using SimGraph.Replication.Peers;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>What the classes of node 1 need around them. Create it inside the scenario.</summary>
internal sealed class NodeFixture
{
    internal static readonly NodeId Self = new(1);
    internal static readonly NodeId Peer = new(2);
    internal static readonly NetworkAddress SelfAddress = new("node1", 1);
    internal static readonly NetworkAddress PeerAddress = new("node2", 1);

    private readonly CoyoteSite _site = new();
    private ReplicatedStateMachine? _machine;

    internal NodeFixture()
    {
        Platform = _site.AddMachine("node1");
        Scope = new TaskScope(Platform.Tasks, "node");
    }

    internal CoyotePlatform Platform { get; }

    internal TaskScope Scope { get; }

    internal ReplicaInbox Inbox { get; } = new(capacity: 8);

    internal ReplicaOptions Options { get; } = new()
    {
        Self = Self,
        Members = ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(Self, SelfAddress).Add(Peer, PeerAddress),
    };

    internal static LogEntry Entry(ulong index) => new(index, 1, LogEntryKind.NoOperation, default);

    internal static (CoyoteConnection Near, CoyoteConnection Far) Connect() =>
        CoyoteConnection.CreatePair(SelfAddress, PeerAddress, static _ => { });

    internal async Task<ReplicatedStateMachine> OpenMachineAsync() =>
        _machine = await ReplicatedStateMachine.OpenAsync(Platform, Scope, new StateMachineOptions(), CancellationToken.None);

    internal ConsensusCore CreateCore() => new(
        new ConsensusOptions { Self = Self, Members = Membership.OfVoters(Self, Peer) },
        new ConsensusState(),
        Platform.Random.Get("election"),
        Platform.Probes);

    internal PeerDirectory CreatePeers() =>
        new(Platform, Options, new FolderGuard(Self, Options.ClusterId, 1, default), discovery: null, Inbox, Scope, NullLogger.Instance);

    /// <summary>The parts of a follower, without those that only the event loop uses.</summary>
    internal ReplicaParts CreateParts() => new()
    {
        Options = Options,
        Probes = Platform.Probes,
        Logger = NullLogger.Instance,
        Clock = Platform.Clock,
        Inbox = Inbox,
        Core = CreateCore(),
        Machine = _machine!,
        Observer = null,
        Discovery = null,
        Ticks = null!,
        Stop = null!,
        Log = null!,
        Flusher = null!,
        Files = null!,
        Peers = null!,
        Folder = null!,
        Folders = null!,
        Status = null!,
    };

    /// <summary>Starts node 2, which accepts one connection, echoes requests, and accepts snapshots or disconnects at them.</summary>
    internal async Task StartPeerAsync(bool breaksSnapshots = false)
    {
        IListener listener = await Platform.Network.ListenAsync(PeerAddress, CancellationToken.None);
        Scope.Run("peer", async token =>
        {
            await using (listener)
            {
                await using IConnection connection = await listener.AcceptAsync(token);
                try
                {
                    await ServeAsync(connection, breaksSnapshots, token);
                }
                catch (NetworkException)
                {
                    // Node 1 has aborted the connection.
                }
            }
        });
    }

    /// <summary>Stops everything, and asserts that no frozen state, file, connection or timer is left.</summary>
    internal async Task StopAsync()
    {
        if (_machine is not null)
        {
            Assert.Equal(0, _machine.Unreleased.Snapshots);
            await _machine.StopAsync();
        }

        await Scope.StopAsync();
        _site.AssertNothingLeft();
    }

    private static async Task ServeAsync(IConnection connection, bool breaksSnapshots, CancellationToken token)
    {
        var reader = new FrameReader(connection, FrameFormat.DefaultPayloadMax);
        while (await reader.FillAsync(token))
        {
            var writer = new FrameWriter();
            while (reader.TryRead(out FrameKind kind, out ReadOnlyMemory<byte> payload))
            {
                switch (kind)
                {
                    case FrameKind.HandshakeRequest:
                        writer.Write(new HandshakeReply(HandshakeRequest.CurrentVersion, Peer.Value, HandshakeVerdict.Accepted, ""));
                        break;
                    case FrameKind.ClientRequest:
                        ClientRequest request = ClientRequest.Decode(payload.Span);
                        writer.Write(new ClientResponse(request.Id, ResponseStatus.Done, request.Body) { Index = 1 });
                        break;
                    case FrameKind.SnapshotHeader when breaksSnapshots:
                        return;
                    case FrameKind.SnapshotHeader:
                        writer.Write(new SnapshotResume(SnapshotHeader.Decode(payload.Span).Transfer, 0, 0));
                        break;
                }
            }

            await connection.WriteAsync(writer.Written, token);
        }
    }
}
