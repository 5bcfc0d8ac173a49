using SimGraph.Cluster.Consensus;
using static SimGraph.Properties.Consensus.CoreStepKind;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// Draws the steps of a plan without a script. It only reads the cluster, which must play each step before the next one is drawn. In a fine
/// schedule, each message and each piece of work is a step. In a coarse one, most steps are followed by turns of all nodes.
/// </summary>
internal sealed partial class CoreSchedule
{
    /// <summary>A coarse action costs about as much as this many fine ones.</summary>
    public const int CoarseCost = 10;

    /// <summary>After a timeout and this many turns, a node has just won its election.</summary>
    private const byte ElectionTurns = 5;

    private readonly ConsensusPlan _plan;
    private readonly CoreCluster _cluster;
    private readonly CoreNode[] _nodes;
    private readonly SeededRandom _random;
    private readonly int[] _speed;
    private readonly int _quietPercent;

    public CoreSchedule(ConsensusPlan plan, CoreCluster cluster)
    {
        (_plan, _cluster, _nodes, _random) = (plan, cluster, cluster.Nodes, new SeededRandom(~plan.Schedule));
        (_lossPercent, _repeatPercent, _reorderPercent) = (Pick(0, 2, 10, 30), Pick(0, 5, 20), Pick(0, 10, 50, 100));
        _quietPercent = Pick(20, 50, 90);
        _speed = new int[_nodes.Length];
        Repace();
    }

    public IEnumerable<CoreStep> Steps()
    {
        Move[] moves = Moves();
        bool isCoarse = _plan.IsCoarse;
        int[] weights = Array.ConvertAll(moves, move => isCoarse ? move.Coarse : move.Fine);
        int total = weights.Sum();
        for (int spent = 0; spent < _plan.Steps; spent += isCoarse ? CoarseCost : 1)
        {
            int row = 0;
            for (int draw = _random.Next(total); draw >= weights[row]; row++)
            {
                draw -= weights[row];
            }

            if (moves[row].One?.Invoke(AnyNode()) is { } one)
            {
                yield return isCoarse ? WithTurns(one) : one;
            }

            foreach (CoreStep step in moves[row].Many?.Invoke(AnyNode()) ?? [])
            {
                yield return isCoarse && !moves[row].SetsTurns ? WithTurns(step) : step;
            }

            if (EndHandover() is { } resignation)
            {
                yield return resignation;
            }

            if (HasReaction)
            {
                foreach (CoreStep step in React())
                {
                    yield return step;
                }
            }

            foreach (CoreStep step in isCoarse && _plan.ShortAppendPercent > 0 ? ShortenAppends() : [])
            {
                yield return step;
            }

            while (InFlight.Count > InFlightMax)
            {
                yield return InFlight.StepFor(Lose, _random.Next(InFlight.Count));
            }
        }

        foreach (CoreStep step in Recovery())
        {
            yield return step;
        }
    }

    private static CoreStep Step(CoreStepKind kind, CoreNode node, CoreNode? peer = null, int number = 0) =>
        new(kind, NodeSet.Of(node.Id), peer is null ? default : NodeSet.Of(peer.Id), (ushort)number);

    /// <summary>Each schedule draws its own weights, so that some are rough, some are calm, and some lack a kind of fault.</summary>
    private Move[] Moves()
    {
        bool hasLeases = _cluster.HasLeases;
        (int crashes, int holds, int disks) = (Pick(0, 1, 3, 10), Pick(0, 0, 5, 20), _plan.LosesDisks ? 10 : 0);
        return
        [
            new(100 * _nodes.Length, 3, WorkSomewhere),
            new(Pick(10, 30, 100) * _nodes.Length, 0, PassTime),
            new(0, Pick(10, 30), node => PassTicks(node)),
            new(200, Pick(0, 3), Many: _ => DeliverSome()),
            new(hasLeases ? 100 : 0, hasLeases ? 20 : 0, static _ => new CoreStep(LeaseRead)),
            new(Pick(5, 15, 50), Pick(3, 15), node => WriteOn(PreferLeader(node))),
            new(Pick(5, 20), Pick(2, 15), node => Step(Read, PreferLeader(node))),
            new(crashes, crashes, node => Step(Crash, _random.Next(2) == 0 ? node : PreferLeader(node), number: _random.Next(6))),
            new(20 * crashes, 5 * crashes, static node => Step(Start, node)),
            new(Pick(0, 5, 20), Pick(3, 15), Many: Recut),
            new(Pick(0, 5, 20), Pick(0, 5, 15), node => TakeSnapshot(node)),
            new(hasLeases ? Pick(0, 1, 4) : Pick(0, 10, 40), 0, Many: node => hasLeases ? Depose(PreferLeader(node)) : Usurp(node)),
            new(hasLeases ? Pick(0, 2) : 0, Pick(8, 20), static node => Step(CoreStepKind.Timeout, node)),
            new(Pick(0, 5, 20) + disks, Pick(0, 8, 20) + disks, Many: node => ChangeMembership(PreferLeader(node), node)),
            new(Pick(0, 0, 5, 15), Pick(0, 0, 5), node => Step(CoreStepKind.Transfer, PreferLeader(node), node)),
            new(Pick(0, 0, 0, 3), Pick(0, 0, 0, 3), node => BeginHandover(PreferLeader(node))),
            new(0, Pick(0, 0, 2), Many: node => DelayRequest(PreferLeader(node), node)) { SetsTurns = true },
            new(disks, disks, node => Step(LoseDisk, node, number: _random.Next(6))),
            new(Pick(0, 0, 0, 4), Pick(0, 0, 0, 4), node => Step(CutLog, node, number: _random.Next(4))),
            new(holds, holds, _ => AnyOf(InFlight, Hold)),
            new(holds + (4 * disks), holds + disks, _ => AnyOf(_cluster.Network.Held, Release)),
            new(5 * _nodes.Length, 2, node => Step(Jitter, node, number: _random.Next(100))),
        ];
    }

    private CoreStep WithTurns(CoreStep step) => step with
    {
        Turns = step.Kind == CoreStepKind.Timeout && DrawsReaction() ? ElectionTurns
            : Draws(_quietPercent) ? CoreStep.UntilQuiet : (byte)_random.Next(7),
    };

    private IEnumerable<CoreStep> Recovery()
    {
        bool isPartial = _random.Next(4) == 0;
        for (int cuts = isPartial ? _random.Next(2 * _nodes.Length) : 0; cuts > 0; cuts--)
        {
            (CoreNode one, CoreNode other) = (_random.Next(2) == 0 ? AnyNode() : PreferLeader(AnyNode()), AnyNode());
            int directions = _random.Next(4);
            yield return directions == 0 ? Step(Cut, other, one) : Step(Cut, one, other);
            if (directions > 1)
            {
                yield return Step(Cut, other, one);
            }
        }

        yield return Step(isPartial ? RecoverPartly : RecoverQuorum, AnyNode(), number: Draws(15) ? 1 : 0);
        yield return new CoreStep(Recover, Number: (ushort)(Draws(15) ? 1 : 0));
    }

    /// <summary>Usually runs all stages of a Ready, so that the schedule makes progress. But any event can come between two.</summary>
    private CoreStep? WorkSomewhere(CoreNode first)
    {
        for (int i = 0, slot = first.Id.Value - 1; i < _nodes.Length; i++, slot = slot + 1 == _nodes.Length ? 0 : slot + 1)
        {
            CoreNode node = _nodes[slot];
            if (node.Stage != 0 || node.Core is { HasReady: true })
            {
                return Step(Work, node, number: Math.Max(0, _random.Next(9) - 5));
            }
        }

        return null;
    }

    private CoreStep? PassTime(CoreNode node) =>
        _cluster.HasLeases ? new CoreStep(Moment, Awake()) : _random.Next(4) < _speed[node.Id.Value - 1] ? Step(Tick, node) : null;

    private CoreStep PassTicks(CoreNode node) => new(
        Tick,
        _random.Next(3) switch { 0 => _cluster.All, 1 => Awake(), _ => NodeSet.Of(PreferLeader(node).Id) },
        Number: (ushort)_random.Next(Draws(20) ? _cluster.ElectionTimeoutTicks : 2));

    private NodeSet Awake()
    {
        NodeSet awake = default;
        for (int i = 0; i < _nodes.Length; i++)
        {
            awake |= _speed[i] == 4 || _random.Next(4) < _speed[i] ? NodeSet.Of(i) : default;
        }

        return awake;
    }

    /// <summary>Lets each node use none, a quarter or all of its chances to tick.</summary>
    private void Repace()
    {
        for (int i = 0; i < _speed.Length; i++)
        {
            _speed[i] = Pick(0, 1, 4, 4, 4);
        }
    }

    private CoreStep WriteOn(CoreNode node) => Step(Write, node, number: _random.Next(24));

    private CoreStep TakeSnapshot(CoreNode node) => Step(Snapshot, Draws(30) ? PreferLeader(node) : node, number: Pick(0, 0, 0, 1, 2, 3));

    /// <summary>The operator usually replaces a member that has lost its disk first, but not always.</summary>
    private IEnumerable<CoreStep> ChangeMembership(CoreNode leader, CoreNode target)
    {
        if (leader.Core is not { Membership: var now, MembershipIndex: var before } core)
        {
            yield break;
        }

        CoreNode? lost = _cluster.WithoutDisk(now);
        target = Draws(30) ? target : lost ?? Array.Find(_nodes, node => node.Predecessor is not null && !now.Contains(node.Id)) ?? target;
        yield return !now.Contains(target.Id) ? Step(Add, leader, target, _random.Next(2))
            : Step(now.IsVoter(target.Id) || Draws(target == lost ? 80 : 12) ? Remove : Promote, leader, target, Draws(85) ? 1 : 0);
        for (int late = 0; late < 3 && target.Predecessor is not null && AnyOf(_cluster.Network.Held, Release) is { } release; late++)
        {
            yield return release;
        }

        _exposed = core.MembershipIndex == before ? _exposed : leader;
    }

    /// <summary>Returns the first node after the given one that believes it leads, even if deposed; otherwise the given node.</summary>
    private CoreNode PreferLeader(CoreNode node)
    {
        for (int i = 0; i < _nodes.Length; i++)
        {
            if (_nodes[(node.Id.Value + i) % _nodes.Length] is { Core.Role: ConsensusRole.Leader } leader)
            {
                return leader;
            }
        }

        return node;
    }

    private CoreNode AnyNode() => _nodes[_random.Next(_nodes.Length)];

    private bool Draws(int percent) => percent > 0 && _random.Next(100) < percent;

    private int Pick(params ReadOnlySpan<int> values) => values[_random.Next(values.Length)];

    /// <summary>The weights of an action in fine and in coarse schedules, and its one step or many steps, given a random node.</summary>
    private sealed record Move(
        int Fine, int Coarse, Func<CoreNode, CoreStep?>? One = null, Func<CoreNode, IEnumerable<CoreStep>>? Many = null)
    {
        public bool SetsTurns { get; init; }
    }
}
