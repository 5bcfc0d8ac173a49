using System.Globalization;
using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Tracing;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus;

/// <summary>A cluster of consensus cores in plain synchronous code. It plays steps, and checks all invariants after every input.</summary>
internal sealed partial class CoreCluster
{
    private const int TurnsMax = 10_000;

    private static readonly int Kinds = Enum.GetValues<CoreStepKind>().Length;

    private readonly int _seed;
    private readonly IProbes _probes;
    private readonly CoreTrace? _trace;
    private readonly ConsensusOptions[] _options;
    private readonly ElectionJitter[] _jitters;
    private readonly Action<CoreNode> _sendPromises;
    private readonly int[] _counts = new int[Kinds];
    private ulong _payloads;
    private ulong _contexts;

    /// <summary>Without clocks there are no leases, and nodes tick at arbitrary rates.</summary>
    public CoreCluster(ConsensusPlan plan, IProbes probes, CoreClocks? clocks, CoreTrace? trace = null)
    {
        (_seed, _probes, _trace, HasLeases) = (plan.Schedule, probes, trace, clocks is not null);
        int founders = Math.Max(1, plan.Founders);
        int size = plan.NodeCount;
        ArgumentOutOfRangeException.ThrowIfGreaterThan(size, NodeSet.SlotsMax, nameof(plan));
        Nodes = [.. Enumerable.Range(1, size).Select(static id => new CoreNode(new NodeId(id)))];
        Checker = new ProtocolChecker(Nodes, trace);
        Network = new CoreNetwork(Nodes, Checker, trace) { CutLinksBlock = _seed % 2 == 1 };
        _sendPromises = node => Network.Send(node, promises: true);
        (_options, _jitters, _ticks) = (new ConsensusOptions[size], new ElectionJitter[size], new int[size]);

        // The draws for a node do not depend on the size of the cluster, which shrinking reduces.
        var random = new SeededRandom(_seed);
        ConsensusOptions shape = DrawOptions(random, clocks);
        int priorities = random.Next(3) == 0 ? 3 : 1;
        var members = new Member[size];
        for (int i = 0; i < size; i++)
        {
            members[i] = new Member(Nodes[i].Id, $"n{Nodes[i].Id}", (byte)random.Next(priorities));
            double drift = Math.Clamp((3 * random.NextDouble()) - 1, 0, 1);
            Nodes[i].ClockRate = clocks is null ? 0 : 1 + (clocks.Spread * drift);
        }

        var initial = new Membership(members.Take(founders), []);
        for (int i = 0; i < size; i++)
        {
            _options[i] = shape with { Self = Nodes[i].Id, Members = i < founders ? initial : Membership.Empty };
            _jitters[i] = new ElectionJitter();
            if (plan.LosesDisks)
            {
                UseNewFolder(i);
            }

            Start(i);
        }
    }

    public CoreNode[] Nodes { get; }

    public NodeSet All => NodeSet.Below(Nodes.Length);

    public ProtocolChecker Checker { get; }

    public CoreNetwork Network { get; }

    public bool HasLeases { get; }

    public int ElectionTimeoutTicks => _options[0].ElectionTimeoutTicks;

    /// <summary>Receives the steps that have an effect, including one that fails a check.</summary>
    public List<CoreStep>? Played { get; init; }

    /// <summary>Counts the <see cref="Cluster.Restrictions"/> that hold a step back; null outside a scenario's run.</summary>
    public World? World { get; init; }

    /// <summary>Whether a step has let messages or work wait.</summary>
    public bool HasDelayed { get; private set; }

    public int CountOf(CoreStepKind kind) => _counts[(int)kind];

    /// <exception cref="ProtocolViolationException">A check has failed.</exception>
    public void Play(CoreStep step)
    {
        // The step is noted first, because a failed check ends it.
        Played?.Add(step);
        _counts[(int)step.Kind]++;
        _trace?.Acting = step.Nodes.Count == 1 ? Nodes[step.Nodes.First].Id : null;
        OrderFounding();
        if (TryPlay(step))
        {
            HasDelayed |= step.Turns != CoreStep.UntilQuiet;
            RunTurns(step.Turns);
            return;
        }

        Played?.RemoveAt(Played.Count - 1);
        _counts[(int)step.Kind]--;
    }

    private ConsensusOptions DrawOptions(SeededRandom random, CoreClocks? clocks) => new()
    {
        Self = Nodes[0].Id,
        Members = Membership.Empty,
        LeaseDriftBound = clocks?.Bound,
        ElectionTimeoutTicks = clocks is null ? 3 + random.Next(4) : 6 + random.Next(10),
        HeartbeatTicks = 1 + random.Next(2),
        AppendEntriesMax = 1 + random.Next(6),
        AppendBytesMax = 8 + random.Next(64),
        InflightAppendsMax = 1 + random.Next(4),
        UncommittedBytesMax = 300 + random.Next(3000),
        PendingReadsMax = 1 + random.Next(8),
        ElectionBackoffDoublingsMax = _seed % 5 == 4 ? 1 : 2,
    };

    /// <summary>Returns false only if nothing has changed.</summary>
    private bool TryPlay(CoreStep step) => step.Kind switch
    {
        _ when step.Message != default => Network.Play(step),
        _ when step.IsRecovery => Recover(step),
        CoreStepKind.Wait => true,
        CoreStepKind.Tick => PassTicks(step),
        CoreStepKind.Moment => HasLeases && PassMoment(step.Nodes),
        CoreStepKind.Heal => Network.Heal(),
        CoreStepKind.LeaseRead => ReadByLeases(),
        _ when step.Nodes.IsEmpty => false,
        CoreStepKind.Partition or CoreStepKind.Cut => Cut(step),
        CoreStepKind.Start => Start(step.Nodes.First),
        CoreStepKind.CutLog => CutLog(step),
        CoreStepKind.LoseDisk => LoseDisk(step),
        _ => Nodes[step.Nodes.First] is { Core: not null } node && TryPlayOn(node, step),
    };

    private bool TryPlayOn(CoreNode running, CoreStep step) => step.Kind switch
    {
        CoreStepKind.Work => Work(running, step.Number),
        CoreStepKind.Timeout => TimeOut(step.Nodes.First),
        CoreStepKind.Jitter => SetJitter(step),
        CoreStepKind.Crash => Crash(running, step.Number),
        CoreStepKind.Snapshot => TakeSnapshot(running, step.Number),
        CoreStepKind.Write => Write(running, step.Number),
        CoreStepKind.Read => Read(running),
        CoreStepKind.Handover => HandOver(running),
        CoreStepKind.Resign => Resign(running),
        _ when step.Peers.IsEmpty => false,
        CoreStepKind.Unreachable => ReportUnreachable(running, step),
        CoreStepKind.Transfer => Transfer(running, Nodes[step.Peers.First].Id),
        CoreStepKind.Add or CoreStepKind.Promote or CoreStepKind.Remove => ChangeMembership(running, step),
        _ => false,
    };

    private bool Start(int slot)
    {
        if (Nodes[slot].Core is not null)
        {
            return false;
        }

        Nodes[slot].Start(_options[slot], _jitters[slot], _probes);
        Nodes[slot].Office = new OfficePromises(_options[slot]);
        OrderFounding();
        _trace?.Start(Nodes[slot]);
        Checker.OnStep(Nodes[slot]);
        return true;
    }

    private bool Crash(CoreNode node, int parts)
    {
        if (node.Stage == 1)
        {
            node.Persist(parts);
        }
        else if (node.Stage == 2)
        {
            Network.Send(node, promises: true, parts);
        }

        _trace?.Crash(node);
        node.Crash();
        return true;
    }

    private bool Cut(CoreStep step)
    {
        bool isTwoWay = step.Kind == CoreStepKind.Partition;
        NodeSet receivers = (isTwoWay ? All : step.Peers) - step.Nodes;
        if (receivers.IsEmpty)
        {
            return false;
        }

        if (isTwoWay)
        {
            Network.Heal();
        }

        Headline? headline = _trace is null ? null : new Headline($"FAULT {CoreStepText.PhraseOf(step)}", HeadlineRank.Major);
        Network.Cut(step.Nodes, receivers, isTwoWay, headline);
        return true;
    }

    private bool ReportUnreachable(CoreNode node, CoreStep step)
    {
        _trace?.Fault(step, HeadlineRank.Notable);
        node.Core!.ReportUnreachable(Nodes[step.Peers.First].Id);
        return true;
    }

    private bool TakeSnapshot(CoreNode node, ulong tail)
    {
        if (node.Taken is not null || node.AppliedIndex <= node.Snapshot.Index)
        {
            return false;
        }

        node.TakeSnapshot(Checker.Committed(node.AppliedIndex).Term, tail);
        _trace?.Tell(node.Id, $"takes a snapshot up to {RaftText.Of(node.Snapshot)}", HeadlineRank.Major);
        _trace?.Observe(node);
        return true;
    }

    private bool Write(CoreNode node, int extraBytes)
    {
        byte[] payload = new byte[sizeof(ulong) + extraBytes];
        Array.Fill(payload, (byte)'.');
        _ = (_payloads + 1).TryFormat(payload, out _, provider: CultureInfo.InvariantCulture);
        bool accepted = node.Core!.TryPropose(LogEntryKind.Command, payload, out _);
        _payloads += accepted ? 1UL : 0;
        Checker.OnStep(node);
        return accepted;
    }

    private bool Read(CoreNode node)
    {
        bool accepted = node.RequestRead(++_contexts, Checker.CommittedIndex);
        if (accepted)
        {
            _trace?.Tell(node.Id, "begins a read", HeadlineRank.Notable, TraceKind.Client);
        }

        return accepted;
    }

    private bool ReadByLeases()
    {
        foreach (CoreNode node in Nodes)
        {
            _trace?.Acting = node.Id;
            node.ShowClock();
            if (node.Core is { Role: ConsensusRole.Leader } core && core.TryLeaseRead(out ulong index))
            {
                _trace?.Tell(node.Id, $"reads at entry {index} by its lease", HeadlineRank.Notable, TraceKind.Client);
                Checker.OnLeaseRead(node, index);
            }
        }

        return true;
    }

    /// <summary>Runs stages of one Ready: all that are left if <paramref name="stages"/> is 0.</summary>
    private bool Work(CoreNode node, int stages)
    {
        if (node.Stage == 0 && node.Core is not { HasReady: true })
        {
            return false;
        }

        _trace?.Acting = node.Id;
        do
        {
            node.Work(Checker, _sendPromises);
            if (node.Stage == 1)
            {
                // As in the real loop, messages that promise nothing leave before the flush.
                Network.Send(node, promises: false);
            }
        }
        while (node.Stage != 0 && --stages != 0);
        return true;
    }

    private void RunTurns(int turns)
    {
        for (int turn = 0; turn < turns || turns == CoreStep.UntilQuiet; turn++)
        {
            if (turn == TurnsMax)
            {
                throw new ProtocolViolationException(
                    ViolationClass.Liveness, "endless messages", "nodes answer each other without a tick");
            }

            if (turn > 0)
            {
                Network.TransmitAll();
            }

            bool hasWorked = false;
            foreach (CoreNode node in Nodes)
            {
                hasWorked |= Work(node, stages: 0);
            }

            if (!hasWorked && Network.InFlight.Count == 0)
            {
                return;
            }
        }
    }
}
