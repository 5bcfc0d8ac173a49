using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Folder;
using SimGraph.Storage;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>
/// Decides whether a node may start although its log has lost something. Other voters can restore a cut tail. Nobody can do that for a
/// sole voter, so it needs the operator's <see cref="ReplicaOptions.AcceptedCutTerm"/>.
/// </summary>
/// <param name="options">The node's options.</param>
/// <param name="applied">The membership in the recovered state; null if it has none.</param>
/// <param name="logger">Told whether a cut is accepted.</param>
internal sealed class RecoveredLosses(ReplicaOptions options, Membership? applied, ILogger logger)
{
    /// <inheritdoc cref="WriteAheadLogOptions.MayCutDamage"/>
    public bool MayCut(IReadOnlyList<LogEntry> entries, ulong term) => options.AcceptedCutTerm == term || !IsSoleVoter(
        entries.LastOrDefault(static entry => entry.Kind == LogEntryKind.Membership) is { } last ? Membership.Decode(last.Payload.Span)
            : applied);

    /// <summary>Returns the state without a cut that the operator has accepted.</summary>
    /// <exception cref="DataFolderException">The folder has kept its identity or its state, but lost its vote and its entries.</exception>
    public ConsensusState Judge(ConsensusState restored, ClusterUid cluster)
    {
        ulong accepted = options.AcceptedCutTerm;
        ulong lost = restored.Cut.Term;
        if ((cluster.IsKnown || restored.Applied.Index > 0) && restored is { Hard.Term: 0, Entries.Count: 0 })
        {
            lost = restored.Applied.Term;
            if (!IsSoleVoter(applied) || accepted != lost)
            {
                string remedy = !IsSoleVoter(applied) ? string.Empty
                    : $" (with --accept-cut-log {lost}, a sole voter continues from its state at entry {restored.Applied.Index})";
                throw new DataFolderException($"the data folder has lost its log{remedy}. {DamageAdvice.Text}");
            }
        }

        if (accepted == 0)
        {
            return restored;
        }

        if (accepted != lost)
        {
            ReplicationLog.NoCutToAccept(logger, options.Self, accepted);
            return restored;
        }

        ReplicationLog.CutAccepted(logger, options.Self, lost);

        // Entries of a later term must follow, or the cut would count again at the next start.
        HardState hard = restored.Hard.Term < restored.Cut.Term ? new(restored.Cut.Term, null) : restored.Hard;
        return restored with { Hard = hard, Cut = restored.Cut with { Term = 0 } };
    }

    private bool IsSoleVoter(Membership? members) => members is { Voters: [var only] } && only.Id == options.Self;
}
