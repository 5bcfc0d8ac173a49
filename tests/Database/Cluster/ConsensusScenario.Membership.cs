using System.Globalization;
using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Consensus;
using SimGraph.Storage.Log;
using Xunit;
using static SimGraph.Properties.Consensus.ConsensusText;

namespace SimGraph.Tests.Cluster;

internal sealed partial class ConsensusScenario
{
    private void Join(int id)
    {
        ConsensusOptions shape = _options.Values.First();
        _options[id] = shape with
        {
            Self = new NodeId(id),
            Members = Membership.Empty,
            Incarnation = shape.Incarnation == 0 ? 0 : (ulong)(id * 100) + 1,
        };
        _nodes[id] = new CoreNode(new NodeId(id));
        Start(_nodes[id]);
    }

    private void Wipe(CoreNode node)
    {
        node.Crash();
        ConsensusOptions options = _options[node.Id.Value];
        _options[node.Id.Value] = options with { Incarnation = options.Incarnation + 1, NewClusterUid = options.NewClusterUid + 100 };
        _nodes[node.Id.Value] = new CoreNode(node.Id);
        Start(_nodes[node.Id.Value]);
    }

    private void Identities()
    {
        foreach (CoreNode node in _nodes.Values)
        {
            Membership membership = node.Core!.Membership;
            IEnumerable<string> folders = membership.Voters.Concat(membership.Learners)
                .Select(member => $"{member.Id}:{member.Incarnation}");
            Print($"{node.Id} UID {membership.Cluster.Value}{(membership.Cluster.IsOriginal ? " original" : string.Empty)} folders "
                + $"{string.Join(' ', folders)}");
        }
    }

    private void Change(string[] words)
    {
        var id = new NodeId(int.Parse(words[3], CultureInfo.InvariantCulture));
        MembershipChange change = words[2] switch
        {
            "add" => MembershipChange.Add(new Member(id, string.Empty, (byte)Argument(words, "priority", 0))),
            "promote" => MembershipChange.Promote(id),
            "remove" => MembershipChange.Remove(id),
            _ => throw new InvalidOperationException($"no such change: {words[2]}"),
        };
        change = change with { IsForced = words.Contains("force") };
        MembershipDecision decision = Node(words[1]).Core!.TryChangeMembership(change, out LogPosition at);
        Print($"{words[2]} {id}: {decision}{(decision == MembershipDecision.Begun ? $" {Show(at)}" : string.Empty)}");
    }

    private void Members()
    {
        foreach (CoreNode node in _nodes.Values)
        {
            Print(node.Core is { } core ? $"{node.Id} {core.Membership} since {core.MembershipIndex}" : $"{node.Id} down");
        }
    }

    private void Seed(string[] words)
    {
        CoreNode node = Node(words[1]);
        string? log = Text(words, "log");
        ulong index = 0;
        IEnumerable<LogEntry> entries = (log is null ? [] : log.Split(','))
            .Select(
                term => new LogEntry(
                    ++index, ulong.Parse(term, CultureInfo.InvariantCulture), LogEntryKind.Command, ReadOnlyMemory<byte>.Empty));
        int vote = Argument(words, "vote", 0);
        node.Crash();
        node.Seed(new HardState((ulong)Argument(words, "term", 0), vote == 0 ? null : new NodeId(vote)), entries);
        Start(node);
    }
}
