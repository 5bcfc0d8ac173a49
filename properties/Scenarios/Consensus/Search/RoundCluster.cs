// A cluster of consensus cores that moves in whole rounds, with no message in transit between them. Every sequence of rounds is a schedule
// of the real cores, so a violation is real. The reverse does not hold: no message is late, no acknowledgement is lost, and no election
// fails. That is the price for reaching several leaders and changes of the membership.

using System.Numerics;
using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Choices;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus.Search;

internal sealed class RoundCluster
{
    // A leader ticks once in each round of replication, and must not time out within a schedule.
    private const int ElectionTicks = 200;

    private readonly Setting _setting;
    private readonly ProtocolChecker _checker;
    private readonly Queue<ConsensusMessage> _transit = [];

    // Indexed by RoundKind.
    private readonly int[] _remaining;

    // For each node, a hash of the changes that concerned it.
    private readonly ulong[] _changes;

    private RoundCluster(Setting setting, ProtocolChecker checker, int[] remaining, ulong[] changes) =>
        (_setting, _checker, _remaining, _changes) = (setting, checker, remaining, changes);

    public bool HasCommitted => _checker.CommittedIndex > 0;

    private CoreNode[] Nodes => _checker.Nodes;

    private List<string>? Script => _setting.Script;

    /// <summary>A cluster that node 1 leads, and in which every member knows that the membership is committed.</summary>
    /// <param name="bounds">The size, and the bounds on rounds.</param>
    /// <param name="copy">Copies the nodes that a round changes.</param>
    /// <param name="script">Collects the commands of a data-driven test that makes the same moves.</param>
    public static RoundCluster Settled(SearchBounds bounds, StateCopy copy, List<string>? script)
    {
        CoreNode[] nodes = [.. Enumerable.Range(1, bounds.Nodes + bounds.Learners).Select(static id => new CoreNode(new NodeId(id)))];
        int[] remaining = [bounds.Timeouts, bounds.Writes, bounds.Crashes, bounds.Changes, int.MaxValue];
        var cluster = new RoundCluster(new Setting(bounds, copy, script), new ProtocolChecker(nodes), remaining, new ulong[nodes.Length]);
        script?.Add($"nodes {bounds.Nodes} election={ElectionTicks} heartbeat=1 append-entries=1 jitter=0");
        script?.AddRange(nodes.Skip(bounds.Nodes).Select(static learner => $"join {learner.Id}"));
        Array.ForEach(nodes, cluster.Start);
        cluster.Tick(nodes[0], ElectionTicks);
        cluster.Exchange(uint.MaxValue);
        foreach (CoreNode learner in nodes.Skip(bounds.Nodes))
        {
            cluster.Change(nodes[0], MembershipChange.Add(new Member(learner.Id, string.Empty)));
            cluster.Exchange(uint.MaxValue);
        }

        return cluster;
    }

    public IEnumerable<Round> Rounds() => Enumerable.Range(0, Nodes.Length)
        .SelectMany(node => Nodes[node].Core!.Role == ConsensusRole.Leader ? RoundsOfLeader(node) : Elections(node))
        .Concat(Enumerable.Range(0, Nodes.Length).Select(static node => new Round(RoundKind.Crash, node)))
        .Where(round => _remaining[(int)round.Kind] > 0);

    /// <summary>
    /// Hashes terms, logs, commit indexes, leaders and what they know of their followers; rounds do not depend on timers or votes. No
    /// node's id enters the hash, so states that differ only in the names of the nodes are equal: a term identifies its leader, and a
    /// position its entry.
    /// </summary>
    public ulong Hash()
    {
        ulong sum = _remaining.SkipLast(1).Aggregate(_checker.CommittedIndex, static (hash, left) => Mix(hash, (ulong)left));
        foreach (CoreNode node in Nodes)
        {
            ConsensusCore core = node.Core!;
            ulong hash = Mix(_changes[node.Id.Value - 1], core.Role == ConsensusRole.Leader ? 1UL : 0);
            hash = Mix(Mix(hash, core.Term), core.CommitIndex);
            foreach (LogEntry entry in node.Handed)
            {
                hash = Mix(Mix(hash, entry.Term), (ulong)entry.Kind);
            }

            foreach (CoreNode leader in Nodes)
            {
                hash += leader.Core!.MatchOf(node.Id) is { } match ? Mix(leader.Core.Term, match) : 0;
            }

            sum += StableHash.Mix(hash);
        }

        return sum;
    }

    /// <summary>Returns the state after a round; null if the election fails or the request is refused. This state is unchanged.</summary>
    /// <exception cref="ProtocolViolationException">A check fails.</exception>
    public RoundCluster? After(Round round)
    {
        var next = new RoundCluster(_setting, _setting.Copy.Of(_checker), [.. _remaining], [.. _changes]);
        uint group = round.Others | (1u << round.Node);
        foreach (CoreNode node in Among(group))
        {
            next.Nodes[node.Id.Value - 1] = _setting.Copy.Of(node);
        }

        next._remaining[(int)round.Kind]--;
        return next.Play(round, group) ? next : null;
    }

    private static ulong Mix(ulong hash, ulong value) => StableHash.Mix(StableHash.Mix(hash + 0x9E3779B97F4A7C15) ^ value);

    private static uint Bit(NodeId id) => 1u << (id.Value - 1);

    private IEnumerable<CoreNode> Among(uint group) => Nodes.Where(node => (group & Bit(node.Id)) != 0);

    /// <summary>Each smallest quorum may elect a node. A further voter would only learn the term, as it does from replication.</summary>
    private IEnumerable<Round> Elections(int candidate)
    {
        Membership membership = Nodes[candidate].Core!.Membership;
        uint voters = membership.Voters.Aggregate(0u, static (all, voter) => all | Bit(voter.Id));
        for (uint quorum = 1; quorum <= voters && _remaining[(int)RoundKind.Elect] > 0; quorum++)
        {
            if ((quorum & ~voters) == 0 && (voters & ~quorum & (1u << candidate)) == 0
                && BitOperations.PopCount(quorum) == Quorum.Size(membership.Voters.Length))
            {
                yield return new Round(RoundKind.Elect, candidate, quorum);
            }
        }
    }

    private IEnumerable<Round> RoundsOfLeader(int leader)
    {
        ConsensusCore core = Nodes[leader].Core!;
        foreach (CoreNode other in Nodes)
        {
            if (core.MatchOf(other.Id) is { } match
                && (match < core.Last.Index || other.Core!.CommitIndex < core.CommitIndex || other.Core.Term != core.Term))
            {
                yield return new Round(RoundKind.Replicate, leader, Bit(other.Id));
            }

            bool isMember = core.Membership.Contains(other.Id);
            yield return new Round(
                RoundKind.Change, leader,
                Change: isMember ? MembershipChange.Remove(other.Id) : MembershipChange.Add(new Member(other.Id, string.Empty)));
            if (isMember && !core.Membership.IsVoter(other.Id))
            {
                yield return new Round(RoundKind.Change, leader, Change: MembershipChange.Promote(other.Id));
            }
        }

        yield return new Round(RoundKind.Write, leader);
    }

    private bool Play(Round round, uint group)
    {
        CoreNode node = Nodes[round.Node];
        switch (round.Kind)
        {
            case RoundKind.Elect:
                return Elect(node, group);
            case RoundKind.Change when !Change(node, round.Change):
                return false;
            case RoundKind.Write:
                Script?.Add($"propose {node.Id} one-write");
                node.Core!.TryPropose(LogEntryKind.Command, Encoding.UTF8.GetBytes("one-write"), out _);
                Work(node);
                break;
            case RoundKind.Crash:
                Script?.AddRange([$"crash {node.Id}", $"restart {node.Id}"]);
                node.Crash();
                _setting.Bounds.DamageDisk?.Invoke(node);
                Start(node);
                break;
            case RoundKind.Replicate:
                // The round ends with the first entry that the follower acknowledges, so that it can hold any prefix of the log.
                NodeId follower = Nodes[BitOperations.TrailingZeroCount(round.Others)].Id;
                ulong? match = node.Core!.MatchOf(follower);
                Tick(node, 1);
                Exchange(group, until: () => node.Core.MatchOf(follower) != match);
                break;
            default:
                break;
        }

        Drop();
        return true;
    }

    /// <summary>The voters time out first, so that they follow no leader. A first attempt may only update the candidate's term.</summary>
    private bool Elect(CoreNode candidate, uint group)
    {
        foreach (CoreNode voter in Among(group & ~Bit(candidate.Id)))
        {
            Tick(voter, ElectionTicks);
        }

        Drop();
        for (int attempt = 0; attempt < 2 && candidate.Core!.Role != ConsensusRole.Leader; attempt++)
        {
            Tick(candidate, ElectionTicks);
            Exchange(group, until: () => candidate.Core.Role == ConsensusRole.Leader);
        }

        Drop();
        return candidate.Core!.Role == ConsensusRole.Leader;
    }

    private bool Change(CoreNode leader, MembershipChange change)
    {
        string verb = change.Kind == MembershipChangeKind.AddLearner ? "add"
            : change.Kind == MembershipChangeKind.Promote ? "promote" : "remove";
        Script?.Add($"change {leader.Id} {verb} {change.Member.Id} force");
        if (leader.Core!.TryChangeMembership(change with { IsForced = true }, out LogPosition position) != MembershipDecision.Begun)
        {
            return false;
        }

        _changes[change.Member.Id.Value - 1] += Mix(Mix(position.Index, position.Term), (ulong)change.Kind);
        Work(leader);
        return true;
    }

    private void Tick(CoreNode node, int ticks)
    {
        Script?.Add($"tick {node.Id} {ticks}");
        for (int left = ticks; left > 0; left--)
        {
            int quiet = Math.Min(left - 1, node.Core!.QuietTicks);
            node.Core.PassQuietTicks(quiet);
            node.Core.Tick();
            left -= quiet;
        }

        Work(node);
    }

    private void Exchange(uint group, Func<bool>? until = null)
    {
        while (until?.Invoke() != true && _transit.TryDequeue(out ConsensusMessage? message))
        {
            if ((group & Bit(message.To)) != 0)
            {
                Script?.Add($"receive {ConsensusText.Show(message)}");
                Nodes[message.To.Value - 1].Receive(message);
                Work(Nodes[message.To.Value - 1]);
            }
        }
    }

    private void Drop()
    {
        Script?.Add("drop");
        _transit.Clear();
    }

    private void Work(CoreNode node)
    {
        Script?.Add($"work {node.Id}");
        _checker.OnStep(node);
        while (node.Stage != 0 || node.Core!.HasReady)
        {
            node.Work(_checker, Send);
        }
    }

    private void Send(CoreNode node)
    {
        foreach (ConsensusMessage message in node.Taken!.Messages)
        {
            _checker.OnSend(node, message);
            _transit.Enqueue(message);
        }
    }

    private void Start(CoreNode node)
    {
        int founders = _setting.Bounds.Nodes;
        var options = new ConsensusOptions
        {
            Self = node.Id,
            Members = node.Id.Value > founders ? Membership.Empty
                : new Membership(Nodes.Take(founders).Select(static founder => new Member(founder.Id, string.Empty)), []),
            ElectionTimeoutTicks = ElectionTicks,
            HeartbeatTicks = 1,
            AppendEntriesMax = 1,
        };
        node.Start(options, new NoJitter(), new NoProbes());
    }

    private sealed record Setting(SearchBounds Bounds, StateCopy Copy, List<string>? Script);
}
