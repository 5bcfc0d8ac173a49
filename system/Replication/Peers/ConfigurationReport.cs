// The members in a node's configuration describe a new cluster. Once there is a log, its membership applies, and any difference in the
// configuration has no effect, or less than an operator expects.

using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Peers;

/// <summary>Logs the differences between a node's configuration and its stored membership.</summary>
internal static partial class ConfigurationReport
{
    public static void Write(ReplicaOptions options, Membership stored, ILogger logger)
    {
        // A node that has never been a member has no stored membership to compare.
        if (stored.Voters.IsEmpty)
        {
            return;
        }

        foreach (NodeId node in options.Members.Keys.Concat(options.VotersToFind).Order())
        {
            if (stored.Find(node) is null)
            {
                NotStored(logger, node);
            }
            else if (!stored.IsVoter(node))
            {
                StoredAsLearner(logger, node);
            }
        }

        foreach (Member member in stored.Voters.Concat(stored.Learners))
        {
            bool isConfigured = options.Members.TryGetValue(member.Id, out NetworkAddress configured);
            if (member.Id == options.Self)
            {
                (isConfigured, configured) = (true, options.Address);
            }

            if (isConfigured && member.Address.Length > 0 && member.Address != configured.ToString())
            {
                StoredElsewhere(logger, member.Id, member.Address, configured);
            }
        }

        foreach (NodeId node in options.DialAddresses.Keys.Where(node => !stored.Contains(node)))
        {
            DialAddressUnused(logger, node);
        }

        NodeId[] configuredVoters = [.. options.Members.Keys, .. options.VotersToFind];
        if (configuredVoters.Length > 0 && stored.Voters.Any(voter => !configuredVoters.Contains(voter.Id)))
        {
            OtherVoters(logger, stored);
        }
    }

    [LoggerMessage(
        EventId = 5301,
        Level = LogLevel.Warning,
        Message = "Node {Node} is configured as a member, which has no effect: the stored membership does not contain it; "
            + "use 'simgraph-server member add'")]
    private static partial void NotStored(ILogger logger, NodeId node);

    [LoggerMessage(
        EventId = 5302,
        Level = LogLevel.Warning,
        Message = "Node {Node} is configured as a voter, which has no effect: in the stored membership it is a learner; "
            + "use 'simgraph-server member promote'")]
    private static partial void StoredAsLearner(ILogger logger, NodeId node);

    [LoggerMessage(
        EventId = 5303,
        Level = LogLevel.Warning,
        Message = "Node {Node} is stored at {Stored} and configured at {Configured}: both are tried; "
            + "if it has moved, use 'simgraph-server member move'")]
    private static partial void StoredElsewhere(ILogger logger, NodeId node, string stored, NetworkAddress configured);

    [LoggerMessage(
        EventId = 5304,
        Level = LogLevel.Warning,
        Message = "An address to dial is configured for node {Node}, which has no effect: the stored membership does not contain it")]
    private static partial void DialAddressUnused(ILogger logger, NodeId node);

    [LoggerMessage(
        EventId = 5305,
        Level = LogLevel.Information,
        Message = "The stored membership, {Membership}, has voters that are not configured")]
    private static partial void OtherVoters(ILogger logger, Membership membership);
}
