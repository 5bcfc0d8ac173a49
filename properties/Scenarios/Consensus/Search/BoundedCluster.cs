using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus.Search;

/// <summary>A cluster of consensus cores with a finite number of states. A message that is never received counts as lost.</summary>
internal sealed class BoundedCluster
{
    private const int ElectionTicks = 4;

    // Exceeds the longest election timeout, including back-off. The bound is needed because a leader without followers never acts.
    private const int TicksMax = 8 * ElectionTicks;

    private readonly SearchBounds _bounds;
    private readonly List<string>? _script;
    private readonly CoreNode[] _nodes;
    private readonly Membership _members;
    private readonly ProtocolChecker _checker;
    private readonly List<ConsensusMessage> _transit = [];

    // Indexed by MoveKind.
    private readonly int[] _remaining;
    private int _movedNodes;

    /// <param name="bounds">The bounds on events.</param>
    /// <param name="script">Collects the commands of a data-driven test that makes the same moves.</param>
    public BoundedCluster(SearchBounds bounds, List<string>? script)
    {
        _bounds = bounds;
        _script = script;
        _remaining = [bounds.Timeouts, bounds.Writes, bounds.Reads, bounds.Crashes];
        _nodes = [.. Enumerable.Range(1, bounds.Nodes).Select(static id => new CoreNode(new NodeId(id)))];
        _members = new Membership(_nodes.Select(static node => new Member(node.Id, string.Empty)), []);
        _checker = new ProtocolChecker(_nodes);
        script?.Add($"nodes {bounds.Nodes} election={ElectionTicks} jitter=0");
        Array.ForEach(_nodes, Start);
    }

    public IReadOnlyList<CoreNode> Nodes => _nodes;

    public bool HasCommitted => _checker.CommittedIndex > 0;

    /// <summary>The possible next moves. Nodes that have not moved yet are interchangeable, so only the first of them may move.</summary>
    public IEnumerable<Move> Moves() =>
        Enumerable.Range(0, _transit.Count).Select(static message => new Move(MoveKind.Receive, message))
            .Concat(
                from kind in (MoveKind[])[MoveKind.Timeout, MoveKind.Write, MoveKind.Read, MoveKind.Crash]
                where _remaining[(int)kind] > 0
                from node in Enumerable.Range(0, _nodes.Length)
                where kind is MoveKind.Timeout or MoveKind.Crash || _nodes[node].Core!.Role == ConsensusRole.Leader
                select new Move(kind, node))
            .Where(move => NodeOf(move).Id.Value <= _movedNodes + 1);

    /// <summary>Hashes the state, including the checker's history, on which later checks depend.</summary>
    public ulong HashBy(ObjectGraphHash hash) => hash.Of((_checker, hash.OfUnordered(_transit), _remaining, _movedNodes));

    /// <exception cref="ProtocolViolationException">A check fails.</exception>
    public void Apply(Move move)
    {
        CoreNode node = NodeOf(move);
        _movedNodes = Math.Max(_movedNodes, node.Id.Value);
        Begin(move, node);
        _script?.Add($"work {node.Id}");
        _checker.OnStep(node);
        while (node.Stage != 0 || node.Core!.HasReady)
        {
            node.Work(_checker, Send);
        }
    }

    private CoreNode NodeOf(Move move) => _nodes[move.Kind == MoveKind.Receive ? _transit[move.Index].To.Value - 1 : move.Index];

    private void Begin(Move move, CoreNode node)
    {
        int number = move.Kind == MoveKind.Receive ? 0 : _remaining[(int)move.Kind]--;
        switch (move.Kind)
        {
            case MoveKind.Timeout:
                TickUntilItActs(node);
                break;
            case MoveKind.Write:
                _script?.Add($"propose {node.Id} write{number:000}");
                node.Core!.TryPropose(LogEntryKind.Command, Encoding.UTF8.GetBytes($"write{number:000}"), out _);
                break;
            case MoveKind.Read:
                _script?.Add($"read {node.Id} {number}");
                node.RequestRead((ulong)number, _checker.CommittedIndex);
                break;
            case MoveKind.Crash:
                _script?.AddRange([$"crash {node.Id}", $"restart {node.Id}"]);
                node.Crash();
                _bounds.DamageDisk?.Invoke(node);
                Start(node);
                break;
            default:
                _script?.Add($"receive {ConsensusText.Show(_transit[move.Index])}");
                node.Receive(_transit[move.Index]);
                _transit.RemoveAt(move.Index);
                break;
        }
    }

    private void TickUntilItActs(CoreNode node)
    {
        for (int ticks = 0; ticks < TicksMax && !node.Core!.HasReady; ticks++)
        {
            _script?.Add($"tick {node.Id}");
            node.Core.Tick();
        }
    }

    private void Start(CoreNode node) => node.Start(
        new ConsensusOptions { Self = node.Id, Members = _members, ElectionTimeoutTicks = ElectionTicks }, new NoJitter(), new NoProbes());

    private void Send(CoreNode node)
    {
        foreach (ConsensusMessage message in node.Taken!.Messages)
        {
            _checker.OnSend(node, message);
            _transit.Add(message);
        }
    }
}
