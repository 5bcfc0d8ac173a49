// A cluster of consensus cores in plain synchronous code, driven by one seeded random stream. Messages are delayed, lost, duplicated and
// reordered, links are cut, and nodes crash between any two stages of a Ready and restart with their persisted state. All invariants are
// checked after every step.

using System.Collections.Immutable;
using System.Globalization;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus;

internal sealed partial class CoreCluster
{
    private readonly SeededRandom _random;
    private readonly IProbes _probes;
    private readonly CoreTrace? _trace;
    private readonly CoreNode[] _nodes;
    private readonly ConsensusOptions[] _options;
    private readonly ProtocolChecker _checker;
    private readonly CoreNetwork _network;
    private readonly Action<CoreNode> _sendAll;

    // Each schedule draws its own intensities, so that some are rough, some are calm, and some lack a kind of fault altogether.
    private readonly int[] _weights;
    private readonly int[] _speed;
    private readonly CoreClocks? _clocks;
    private readonly double[] _rates;
    private readonly bool[] _tickDue;
    private ulong _payloads;
    private ulong _contexts;

    /// <summary>Without clocks there are no leases, and nodes tick at arbitrary rates.</summary>
    public CoreCluster(int seed, int founders, IProbes probes, CoreClocks? clocks, CoreTrace? trace = null, bool losesDisks = false)
    {
        _random = new SeededRandom(seed);
        _clocks = clocks;
        _probes = probes;
        _trace = trace;

        // Two nodes start outside the cluster and wait to be added.
        int size = founders + 2;
        _nodes = new CoreNode[size];
        _options = new ConsensusOptions[size];
        _rates = new double[size];
        _tickDue = new bool[size];
        ImmutableArray<NodeId> ids = [.. Enumerable.Range(1, size).Select(i => new NodeId(i))];
        bool prioritised = _random.Next(3) == 0;
        Membership members = new(ids.Take(founders).Select(id => new Member(id, $"n{id}", (byte)(prioritised ? _random.Next(3) : 0))), []);
        ConsensusOptions shape = new()
        {
            Self = ids[0],
            Members = members,
            LeaseDriftBound = clocks?.Bound,
            ElectionTimeoutTicks = clocks is null ? 3 + _random.Next(4) : 6 + _random.Next(10),
            HeartbeatTicks = 1 + _random.Next(2),
            AppendEntriesMax = 1 + _random.Next(6),
            AppendBytesMax = 8 + _random.Next(64),
            InflightAppendsMax = 1 + _random.Next(4),
            UncommittedBytesMax = 300 + _random.Next(3000),
            PendingReadsMax = 1 + _random.Next(8),
            ElectionBackoffDoublingsMax = seed % 5 == 4 ? 1 : 2,
        };
        _checker = new ProtocolChecker(_nodes, trace);
        for (int i = 0; i < size; i++)
        {
            _nodes[i] = new CoreNode(ids[i]);
            _options[i] = shape with { Self = ids[i], Members = i < founders ? members : Membership.Empty };
            if (losesDisks)
            {
                UseNewFolder(i);
            }

            _rates[i] = clocks is null ? 0 : 1 + (clocks.Spread * Pick(0, 1, _random.NextDouble()));
            Start(i);
        }

        var faults = new CoreNetworkFaults(Pick(0, 0.02, 0.1, 0.3), Pick(0, 0.05, 0.2), Pick(0, 0.1, 0.5, 1), CutLinksHold: seed % 2 == 1);
        _network = new CoreNetwork(_random, _nodes, _checker, faults, trace);
        _sendAll = node => _network.Send(node, int.MaxValue);
        int crash = (int)Pick(0, 1, 3, 10);
        _weights =
        [
            (int)Pick(10, 30, 100) * size, 200, 100 * size, (int)Pick(5, 15, 50), (int)Pick(5, 20), crash, crash * 20, (int)Pick(0, 5, 20),
            (int)Pick(0, 5, 20), clocks is null ? (int)Pick(0, 10, 40) : (int)Pick(0, 1, 4), (int)Pick(0, 5, 20), (int)Pick(0, 0, 5, 15),
            clocks is null ? 0 : 100, losesDisks ? 10 : 0,
        ];
        _speed = new int[size];
        Repace();
    }

    public ProtocolChecker Checker => _checker;

    /// <summary>Runs this many random steps with faults.</summary>
    public void RunWithFaults(int steps)
    {
        _network.ShortAppendPercent = ShortAppendPercent;
        int total = _weights.Sum();
        for (int i = 0; i < steps; i++)
        {
            int draw = _random.Next(total);
            int action = 0;
            while (draw >= _weights[action])
            {
                draw -= _weights[action++];
            }

            Act(action, _random.Next(_nodes.Length));
            React();
        }
    }

    /// <summary>
    /// Ends the faults. Within a bounded number of rounds there must be a leader, a write and a read must succeed, and all members must
    /// have applied the same entries.
    /// </summary>
    public void RunUntilHealed(int roundsMax)
    {
        _network.ShortAppendPercent = 0;
        _network.Heal();
        for (int i = 0; i < _nodes.Length; i++)
        {
            if (_nodes[i].Core is null)
            {
                Start(i);
            }
        }

        LogPosition? written = null;
        int confirmedBefore = 0;
        for (int round = 0; round < roundsMax; round++)
        {
            for (int i = 0; i < _nodes.Length; i++)
            {
                _nodes[i].Clock++;
                _nodes[i].ShowClock();
                Tick(i);
            }

            Drain();
            CoreNode? leader = _nodes.Where(n => n.Core!.Role == ConsensusRole.Leader).MaxBy(n => n.Core!.Term);
            if (leader is not null && written is { } position && _checker.CommittedIndex >= position.Index
                && _checker.ReadsConfirmed > confirmedBefore)
            {
                if (_checker.Committed(position.Index).Term != position.Term)
                {
                    written = null;
                }
                else if (Array.TrueForAll(
                    _nodes, n => n.AppliedIndex == _checker.CommittedIndex || !n.Is(leader.Core!.Membership.Find(n.Id))))
                {
                    return;
                }
            }
            else if (leader is not null && (written is null || written.Value.Term != leader.Core!.Term))
            {
                confirmedBefore = _checker.ReadsConfirmed;
                written = Propose(leader);
                Read(leader);
            }
        }

        throw new ProtocolViolationException(
            ViolationClass.Liveness, "no progress", $"{roundsMax} rounds after the faults ended, committed {_checker.CommittedIndex}, " +
            string.Join(", ", _nodes.Select(n => $"{n.Id}: {n.Core!.Role} term {n.Core.Term} commit {n.Core.CommitIndex} last "
                + $"{n.Core.Last.Index} applied {n.AppliedIndex} {n.Core.Membership}")));
    }

    private void Act(int action, int target)
    {
        CoreNode node = _nodes[target];
        switch (action)
        {
            case 0 when _clocks is not null:
                PassTime();
                break;
            case 0 when _random.Next(4) < _speed[target]:
                Tick(target);
                break;
            case 1:
                DeliverSome();
                break;
            case 2:
                WorkSomewhere(target);
                break;
            case 3 when PreferLeader(node) is { Core: not null } proposer:
                Propose(proposer);
                break;
            case 4 when PreferLeader(node) is { Core: not null } reader:
                Read(reader);
                break;
            case 5 when (_random.Next(2) == 0 ? node : PreferLeader(node)) is { Core: not null } victim:
                Crash(victim);
                break;
            case 6 when node.Core is null:
                Start(target);
                break;
            case 7:
                _network.Recut(() => PreferLeader(_nodes[_random.Next(_nodes.Length)]));
                Repace();
                break;
            case 8 when node.Core is not null && node.Taken is null && node.AppliedIndex > node.Snapshot.Index:
                node.TakeSnapshot(_checker.Committed(node.AppliedIndex).Term, (ulong)_random.Next(4));
                break;
            case 9 when _clocks is not null:
                Depose(PreferLeader(node));
                break;
            case 9:
                Usurp(target);
                break;
            case 10 when PreferLeader(node) is { Core: not null } leader:
                ChangeMembership(leader, target);
                break;
            case 11 when PreferLeader(node) is { Core: not null } leader:
                Transfer(leader, node);
                break;
            case 12:
                LeaseReads();
                break;
            case 13 when MayLoseDisk(node):
                LoseDisk(target);
                break;
            default:
                break;
        }
    }

    private void DeliverSome()
    {
        for (int i = _random.Next(2 * _nodes.Length); i >= 0; i--)
        {
            _network.DeliverOne();
        }
    }

    /// <summary>Returns the first node after the given one that believes it leads, even if deposed; otherwise the given node.</summary>
    private CoreNode PreferLeader(CoreNode node)
    {
        for (int i = 0; i < _nodes.Length; i++)
        {
            CoreNode other = _nodes[(node.Id.Value + i) % _nodes.Length];
            if (other.Core is { Role: ConsensusRole.Leader })
            {
                return other;
            }
        }

        return node;
    }

    private void Start(int target)
    {
        _nodes[target].Start(_options[target], _random, _probes);
        _trace?.Start(_nodes[target]);
        _checker.OnStep(_nodes[target]);
    }

    private void Tick(int target)
    {
        if (_nodes[target].Core is { } core)
        {
            core.Tick();
            _checker.OnStep(_nodes[target]);
        }
    }

    private LogPosition? Propose(CoreNode node)
    {
        byte[] payload = new byte[8 + _random.Next(24)];
        Array.Fill(payload, (byte)'.');
        _ = (++_payloads).TryFormat(payload, out _, provider: CultureInfo.InvariantCulture);
        bool accepted = node.Core!.TryPropose(LogEntryKind.Command, payload, out LogPosition position);
        _checker.OnStep(node);
        return accepted ? position : null;
    }

    private void Read(CoreNode node) => node.RequestRead(++_contexts, _checker.CommittedIndex);

    private void Transfer(CoreNode leader, CoreNode target)
    {
        _trace?.Add(TraceKind.Client, leader.Id, $"is asked to transfer leadership to n{target.Id}");
        leader.Core!.TryTransferLeadership(target.Id);
        _checker.OnStep(leader);
    }

    /// <summary>Tries a lease read on every node that believes it leads, even if deposed.</summary>
    private void LeaseReads()
    {
        foreach (CoreNode node in _nodes)
        {
            node.ShowClock();
            if (node.Core is { Role: ConsensusRole.Leader } core && core.TryLeaseRead(out ulong index))
            {
                _checker.OnLeaseRead(node, index);
            }
        }
    }

    /// <summary>
    /// Advances every clock by a fifth of a tick, scaled by its rate. A node processes a due tick immediately or, as if it were busy,
    /// later.
    /// </summary>
    private void PassTime()
    {
        for (int i = 0; i < _nodes.Length; i++)
        {
            CoreNode node = _nodes[i];
            double before = node.Clock;
            node.Clock += 0.2 * _rates[i];
            _tickDue[i] |= Math.Floor(node.Clock) > Math.Floor(before);
            if (_tickDue[i] && _random.Next(4) < _speed[i])
            {
                _tickDue[i] = false;
                node.ShowClock();
                Tick(i);
            }
        }
    }

    private void WorkSomewhere(int first)
    {
        for (int i = 0; i < _nodes.Length; i++)
        {
            CoreNode node = _nodes[(first + i) % _nodes.Length];
            if (node.Stage != 0 || node.Core is { HasReady: true })
            {
                // Usually runs all stages at once, so that the schedule makes progress; occasionally stops after a stage, so that any event
                // can occur between two stages.
                do
                {
                    Work(node);
                }
                while (node.Stage != 0 && _random.Next(8) != 0);
                return;
            }
        }
    }

    private void Work(CoreNode node) => node.Work(_checker, _sendAll);

    private void Drain()
    {
        for (int i = 0; i < 10_000; i++)
        {
            bool worked = false;
            foreach (CoreNode node in _nodes)
            {
                worked |= node.Stage != 0 || node.Core!.HasReady;
                Work(node);
            }

            if (!_network.DeliverNext() && !worked)
            {
                return;
            }
        }

        throw new ProtocolViolationException(ViolationClass.Liveness, "endless messages", "nodes answer each other without a tick");
    }

    private double Pick(params double[] values) => values[_random.Next(values.Length)];
}
