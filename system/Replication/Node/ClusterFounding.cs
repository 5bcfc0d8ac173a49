// A cluster is founded only by an operator's order (ConsensusCore.Founding.cs). The order is never stored, so no restart and no copy of a
// folder repeats it. One from a client also lapses unless the client repeats it, so a command that has given up leaves nothing behind.

using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Node;

/// <summary>Answers orders to found a cluster, and records the cluster that the node has. Used only by the event loop.</summary>
internal sealed class ClusterFounding(ReplicaParts parts)
{
    private readonly ConsensusCore _core = parts.Core;
    private readonly TimeSpan _startedAt = parts.Clock.Elapsed();
    private TimeSpan _lapsesAt = TimeSpan.MinValue;

    public static bool IsOrder(in ReplicaEvent request) => AdministrationRequest.OrdersFounding(request.Body.Span);

    /// <summary>Tells the core what holds now. Call it at the start of each turn.</summary>
    public void Apply()
    {
        bool isEmpty = _core.Last.Index == 0;
        _core.KnowsExistingCluster = isEmpty && parts.Folders.ExistingMember is not null;
        _core.IsToldToFound =
            isEmpty && (parts.Options.FoundsUntil is { IsCancellationRequested: false } || parts.Clock.Elapsed() < _lapsesAt);
    }

    public void Answer(in ReplicaEvent request)
    {
        (ResponseStatus status, string reason) = Judge();
        request.Client!.Reply(
            request.RequestId, status,
            status == ResponseStatus.Done ? new AdministrationAnswer(_core.MembershipIndex, _core.Membership).Encode()
                : Encoding.UTF8.GetBytes(reason));
    }

    /// <summary>Acts once per data folder, when an applied entry establishes the cluster UID.</summary>
    public async ValueTask JoinClusterAsync(ulong applied)
    {
        if (!parts.Folder.Cluster.IsKnown && _core.Membership.Cluster.IsKnown && _core.MembershipIndex <= applied)
        {
            ClusterUid cluster = _core.Membership.Cluster;
            await parts.Files.MakeAsync("folder.join", token => parts.Folder.JoinAsync(cluster, token));
            parts.Folders.Join(cluster);
        }
    }

    private (ResponseStatus Status, string Reason) Judge()
    {
        if (parts.Folder.Cluster.IsKnown || (_core.Last.Index > 0 && !_core.Membership.Cluster.IsKnown))
        {
            return (ResponseStatus.Done, string.Empty);
        }

        if (parts.Folders.ExistingMember is { } member)
        {
            _lapsesAt = TimeSpan.MinValue;
            return (ResponseStatus.Refused, $"node {member} belongs to a cluster that exists. If that does not take this node in, run "
                + $"'simgraph-server member replace --id {parts.Options.Self}'");
        }

        if (_core.HasOtherFolder)
        {
            return (ResponseStatus.Refused, ReplicationLog.OtherFolderText);
        }

        if (_core.Membership.Voters.IsEmpty)
        {
            return (ResponseStatus.Refused, "it was started without --member, so it waits to be added to a cluster");
        }

        // A sole voter asks nobody for a vote. If its cluster exists and has grown, it learns that only when the other members dial it.
        if (_core.Membership.Voters.Length == 1 && parts.Clock.Elapsed() - _startedAt < 2 * parts.Options.ReconnectDelayMax)
        {
            return (ResponseStatus.Busy, "the node has only just started, and checks that it belongs to no cluster");
        }

        _lapsesAt = parts.Clock.Elapsed() + (2 * parts.Options.ElectionTimeout);
        Apply();
        _core.BeginFounding();
        return (ResponseStatus.Busy, $"the cluster begins when a majority of its {_core.Membership} agrees");
    }
}
