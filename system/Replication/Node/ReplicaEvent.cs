using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Peers;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>One input of the event loop.</summary>
internal readonly struct ReplicaEvent
{
    public ReplicaEventKind Kind { get; init; }

    /// <summary>The message; with <see cref="Snapshot"/> if it is an InstallSnapshot.</summary>
    public ConsensusMessage? Message { get; init; }

    /// <summary>The data folder of the node that sent the message.</summary>
    public ulong Incarnation { get; init; }

    /// <summary>The complete state that came with an InstallSnapshot message; the loop installs or abandons it.</summary>
    public StagedState? Snapshot { get; init; }

    /// <summary>The client to reply to.</summary>
    public ClientLink? Client { get; init; }

    /// <summary>The client's number for the request.</summary>
    public ulong RequestId { get; init; }

    /// <summary>When a command is acknowledged; the cluster's default is already resolved.</summary>
    public WriteAcknowledgement Acknowledgement { get; init; }

    /// <summary>The command or query.</summary>
    public ReadOnlyMemory<byte> Body { get; init; }

    public ReplicaInspection? Inspection { get; init; }

    /// <summary>Payload bytes that the event holds in memory.</summary>
    public long Bytes
    {
        get
        {
            long bytes = Body.Length;
            IReadOnlyList<LogEntry> entries = Message?.Entries ?? [];
            for (int i = 0; i < entries.Count; i++)
            {
                bytes += entries[i].Payload.Length;
            }

            return bytes;
        }
    }
}
