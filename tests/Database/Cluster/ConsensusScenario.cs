// Interprets the scenario files. Each block holds one command, a line of dashes and the command's output, in the data-driven style of
// etcd's raft tests.
//
// nodes N [election=T] [heartbeat=T] [append-entries=K] [lease=BOUND] [priorities=P1,P2,...] [jitter=J] [folders] [checked]
// Creates N new members. Member i campaigns after T + i - 1 ticks, or after T + J ticks if jitter is given. With folders, member i has the
// data folder i01, and is told to found a cluster with a UID. With checked, the checks of the scenarios watch each command, and fail the
// script.
// The other commands are:
// seed I term=T [vote=V] [log=T1,T2,...]: Restarts I with this state. The log lists the terms of the entries from index 1.
// join I: Starts a new node with an empty membership.
// wipe I: Restarts I with an empty disk and a new data folder.
// tick I|all [COUNT]: Ticks one member or all members.
// clock I TICKS: Advances the clock of I without ticking it.
// campaign I: Ticks I until it leaves the follower role.
// work I: Processes every Ready of I through all stages.
// persist I: Processes the next Ready of I up to the durable write.
// send-early I: With checked, takes the next Ready of I, and sends only the messages that need not wait for the write.
// deliver [I]: Delivers the messages in transit, to I or to all members.
// receive MESSAGE: Delivers only the message that was printed as MESSAGE.
// receive-copy MESSAGE: The same, but the message stays in transit.
// report-snapshot I J delivered|failed: Tells I how the transfer of its snapshot to J has ended.
// report-unreachable I J: Tells I that it cannot reach J.
// stabilize: Works and delivers until the cluster is idle.
// drop [KIND]: Discards the messages in transit.
// hold I, release: Holds back the messages in transit from I, and releases them.
// cut I [J], heal: Cuts and restores links. Messages sent over a cut link are lost.
// propose I TEXT, read I CONTEXT, lease-read I, transfer I J, change I add|promote|remove J [priority=P] [force]: Submits a request to I.
// crash I, restart I, compact I INDEX: Crashes I, restarts it, or compacts its log.
// cut-log I COUNT: Cuts a bad tail with COUNT commands off the log of I, which has crashed.
// status, logs, members, identities: Prints each member's role, log, membership, or known data folders and cluster UID.
// quiet COMMAND: Runs the command without printing its output.

using System.Globalization;
using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Consensus;
using SimGraph.Properties.Consensus.Search.Closure;
using SimGraph.Storage.Log;
using Xunit;
using static SimGraph.Properties.Consensus.ConsensusText;

namespace SimGraph.Tests.Cluster;

internal sealed partial class ConsensusScenario
{
    private readonly StringBuilder _output = new();
    private readonly List<(ConsensusMessage Message, ulong Incarnation)> _transit = [];
    private readonly List<(ConsensusMessage Message, ulong Incarnation)> _held = [];
    private readonly HashSet<(NodeId From, NodeId To)> _cut = [];
    private readonly SortedDictionary<int, ConsensusOptions> _options = [];
    private readonly SortedDictionary<int, CoreNode> _nodes = [];
    private readonly CountingProbes _probes = new(() => false);
    private ProtocolChecker? _checker;
    private int _jitter;

    public string Run(string command)
    {
        _output.Clear();
        string[] words = command.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        bool quiet = words[0] == "quiet";
        Execute(quiet ? words[1..] : words);
        CheckNodes();
        return quiet || _output.Length == 0 ? "ok\n" : _output.ToString();
    }

    private void Execute(string[] words)
    {
        switch (words[0])
        {
            case "nodes":
                Create(int.Parse(words[1], CultureInfo.InvariantCulture), words);
                break;
            case "seed":
                Seed(words);
                break;
            case "tick":
                Tick(words);
                break;
            case "campaign":
                Campaign(Node(words[1]));
                break;
            case "propose":
                Print($"proposed: {Node(words[1]).Core!.TryPropose(LogEntryKind.Command, Encoding.UTF8.GetBytes(words[2]), out LogPosition at)} {Show(at)}");
                break;
            case "join":
                Join(int.Parse(words[1], CultureInfo.InvariantCulture));
                break;
            case "change":
                Change(words);
                break;
            case "transfer":
                Print($"{words[1]} to {words[2]}: "
                    + $"{Node(words[1]).Core!.TryTransferLeadership(new NodeId(int.Parse(words[2], CultureInfo.InvariantCulture)))}");
                break;
            case "drop":
                _transit.RemoveAll(sent => words.Length == 1 || sent.Message.Kind.ToString() == words[1]);
                break;
            case "clock":
                Node(words[1]).Clock += int.Parse(words[2], CultureInfo.InvariantCulture);
                break;
            case "lease-read":
                LeaseRead(Node(words[1]));
                break;
            case "hold":
                _held.AddRange(_transit.Where(sent => sent.Message.From == Node(words[1]).Id));
                _transit.RemoveAll(_held.Contains);
                break;
            case "release":
                _transit.AddRange(_held);
                _held.Clear();
                break;
            case "wipe":
                Wipe(Node(words[1]));
                break;
            case "identities":
                Identities();
                break;
            case "members":
                Members();
                break;
            case "read":
                Read(Node(words[1]), ulong.Parse(words[2], CultureInfo.InvariantCulture));
                break;
            case "work":
                Work(Node(words[1]));
                break;
            case "persist":
                Node(words[1]).Take();
                Persist(Node(words[1]));
                break;
            case "deliver":
                Deliver(words.Length > 1 ? Node(words[1]).Id : null);
                break;
            case "receive" or "receive-copy":
                Receive(string.Join(' ', words[1..]), staysInTransit: words[0] == "receive-copy");
                break;
            case "report-snapshot":
                Node(words[1]).Core!.ReportSnapshot(Node(words[2]).Id, delivered: words[3] == "delivered");
                break;
            case "report-unreachable":
                Node(words[1]).Core!.ReportUnreachable(Node(words[2]).Id);
                break;
            case "send-early":
                WorkChecked(Node(words[1]), TurnEnd.Crash);
                break;
            case "stabilize":
                Stabilize();
                break;
            case "cut":
                Cut(words);
                break;
            case "heal":
                _cut.Clear();
                break;
            case "crash":
                Node(words[1]).Crash();
                break;
            case "cut-log":
                Node(words[1]).CutLog(int.Parse(words[2], CultureInfo.InvariantCulture));
                break;
            case "restart":
                DamageDisk?.Invoke(Node(words[1]));
                Start(Node(words[1]));
                break;
            case "compact":
                Compact(Node(words[1]), ulong.Parse(words[2], CultureInfo.InvariantCulture));
                break;
            case "status":
                Status();
                break;
            case "logs":
                Logs();
                break;
            default:
                throw new InvalidOperationException($"no such scenario command: {words[0]}");
        }
    }

    private void Create(int count, string[] words)
    {
        _jitter = Argument(words, "jitter", -1);
        string[] priorities = Text(words, "priorities")?.Split(',') ?? [];
        Membership members = new(
            Enumerable.Range(1, count).Select(i => new Member(
                new NodeId(i), string.Empty,
                i <= priorities.Length ? byte.Parse(priorities[i - 1], CultureInfo.InvariantCulture) : (byte)0)),
            []);
        foreach (NodeId id in members.Voters.Select(voter => voter.Id))
        {
            _options[id.Value] = new ConsensusOptions
            {
                Self = id,
                Members = members,
                LeaseDriftBound = Text(words, "lease") is { } bound ? double.Parse(bound, CultureInfo.InvariantCulture) : null,
                ElectionTimeoutTicks = Argument(words, "election", 10),
                HeartbeatTicks = Argument(words, "heartbeat", 2),
                AppendEntriesMax = Argument(words, "append-entries", 256),
                Incarnation = words.Contains("folders") ? (ulong)(id.Value * 100) + 1 : 0,
                NewClusterUid = words.Contains("folders") ? (ulong)id.Value : 0,
            };
            _nodes[id.Value] = new CoreNode(id);
            Start(_nodes[id.Value]);
        }

        _checker = words.Contains("checked") ? new ProtocolChecker([.. _nodes.Values]) : null;
    }

    private void LeaseRead(CoreNode node)
    {
        node.ShowClock();
        Print(node.Core!.TryLeaseRead(out ulong index) ? $"{node.Id} reads at {index} by its lease" : $"{node.Id} has no lease");
    }

    private void Start(CoreNode node)
    {
        node.Start(_options[node.Id.Value], new ScriptedJitter(_jitter < 0 ? node.Id.Value - 1 : _jitter), _probes);
        node.Core!.IsToldToFound = node.Folder % 100 == 1 && _nodes.Values.All(static other => other.DurableLastIndex == 0);
    }

    private void Tick(string[] words)
    {
        int count = words.Length > 2 ? int.Parse(words[2], CultureInfo.InvariantCulture) : 1;
        foreach (CoreNode node in words[1] == "all" ? _nodes.Values : (IEnumerable<CoreNode>)[Node(words[1])])
        {
            for (int i = 0; i < count; i++)
            {
                node.Clock++;
                node.ShowClock();
                node.Core?.Tick();
            }
        }
    }

    private void Campaign(CoreNode node)
    {
        int ticks = 0;
        ulong term = node.Core!.Term;
        while (node.Core.Role == ConsensusRole.Follower && ticks < 2 * _options[node.Id.Value].ElectionTimeoutTicks)
        {
            node.Clock++;
            node.ShowClock();
            node.Core.Tick();
            ticks++;
        }

        Print($"{node.Id} is {node.Core.Role} after {ticks} ticks, term {term} -> {node.Core.Term}");
    }

    private bool Work(CoreNode node)
    {
        if (_checker is not null)
        {
            return WorkChecked(node, TurnEnd.Flush);
        }

        bool worked = false;
        for (int rounds = 0; node.Core is { } core && (node.Stage != 0 || core.HasReady); rounds++)
        {
            Assert.True(rounds < 1000, "the core never becomes idle");
            worked = true;
            if (node.Stage == 0)
            {
                node.Take();
                Persist(node);
            }

            Finish(node);
        }

        return worked;
    }

    private void Persist(CoreNode node)
    {
        Ready ready = node.Taken!;
        node.Persist();
        node.Stage = 2;
        if (ready.Snapshot is { } snapshot)
        {
            Print($"{node.Id} installs snapshot {Show(snapshot)}");
        }

        if (ready.Hard is { } hard)
        {
            Print($"{node.Id} persists term {hard.Term} vote {hard.Vote?.ToString() ?? "-"}");
        }

        if (ready.Entries.Count > 0)
        {
            Print($"{node.Id} persists entries {Show(ready.Entries)}");
        }
    }

    private void Finish(CoreNode node)
    {
        Ready ready = node.Taken!;
        foreach (ConsensusMessage sent in ready.Messages)
        {
            ConsensusMessage message = sent.Kind == MessageKind.InstallSnapshot ? node.WithSnapshot(sent) : sent;
            bool lost = _cut.Contains((message.From, message.To));
            Print($"  {Show(message)}{(lost ? "  (lost)" : string.Empty)}");
            if (!lost)
            {
                _transit.Add((message, _options[node.Id.Value].Incarnation));
            }
            else if (message.Kind == MessageKind.InstallSnapshot)
            {
                node.Core!.ReportSnapshot(message.To, delivered: false);
            }
        }

        if (ready.Committed.Count > 0)
        {
            Print($"{node.Id} applies {Show(ready.Committed)}");
            foreach (LogEntry entry in ready.Committed)
            {
                node.Apply(entry);
            }
        }

        foreach (ReadConfirmation read in ready.Reads)
        {
            Print($"{node.Id} confirms read {read.Context} at {read.Index}");
        }

        foreach (ulong context in ready.FailedReads)
        {
            Print($"{node.Id} fails read {context}");
        }

        node.Finish();
    }

    private void Stabilize()
    {
        for (int rounds = 0; rounds < 1000; rounds++)
        {
            bool worked = false;
            foreach (CoreNode node in _nodes.Values)
            {
                worked |= Work(node);
            }

            if (!worked && _transit.Count == 0)
            {
                return;
            }

            Deliver(null);
        }

        Assert.Fail("the cluster never becomes quiet");
    }

    private void Cut(string[] words)
    {
        NodeId one = Node(words[1]).Id;
        foreach (CoreNode other in words.Length > 2 ? [Node(words[2])] : _nodes.Values.Where(n => n.Id != one))
        {
            _cut.Add((one, other.Id));
            _cut.Add((other.Id, one));
        }
    }

    private static void Compact(CoreNode node, ulong index) =>
        node.TakeSnapshot(node.HandedAt(node.AppliedIndex)!.Term, node.AppliedIndex - index);

    private void Print(string line) => _output.Append(line.TrimEnd()).Append('\n');

    private CoreNode Node(string word) => _nodes[int.Parse(word, CultureInfo.InvariantCulture)];
}
