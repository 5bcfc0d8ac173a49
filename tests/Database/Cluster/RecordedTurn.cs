using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Consensus.Search.Closure;
using SimGraph.Storage.Log;

namespace SimGraph.Tests.Cluster;

/// <summary>What a real node has done for one Ready.</summary>
internal sealed class RecordedTurn(NodeId node)
{
    public NodeId Node => node;

    /// <summary>Each input, and whether the node had a live leader after it.</summary>
    public List<(Input Input, bool HasLiveLeader)> Inputs { get; } = [];

    /// <summary>The core when the Ready was taken.</summary>
    public (ConsensusRole Role, ulong Term, LogPosition Last, ulong Commit) View { get; set; }

    public List<ConsensusMessage> SentBeforeFlush { get; } = [];

    public List<ConsensusMessage> SentAfterFlush { get; } = [];

    /// <summary>True until the Ready is durable, and for ever if a crash loses it.</summary>
    public bool IsUnwritten { get; set; }

    public static (ConsensusRole, ulong, LogPosition, ulong) ViewOf(ConsensusCore core) =>
        (core.Role, core.Term, core.Last, core.CommitIndex);
}
