using System.Runtime.CompilerServices;
using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Choices;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>Gives an <see cref="Input"/> to a real core. The search and the replay of its alarms share this meaning of an input.</summary>
internal sealed class NodeDriver(ClosureBounds bounds)
{
    /// <summary>The first command of a script, which creates nodes like <see cref="Started"/>.</summary>
    public const string ScriptStart = "nodes 3 election=8 heartbeat=1 append-entries=1 jitter=1 checked";

    private const int ElectionTicks = 8;
    private const string Payload = "anywrite";

    private readonly Membership _members = Membership.OfVoters(new NodeId(1), new NodeId(2), new NodeId(3));

    public static bool IsViolation(Exception failure) => failure is ProtocolViolationException or InvariantViolationException;

    /// <summary>
    /// Whether the node refuses votes because it has recently heard from a leader. This is the only state of a timer that the search keeps.
    /// </summary>
    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_HasLiveLeader")]
    public static extern bool HasLiveLeader(ConsensusCore core);

    public static IEnumerable<ConsensusMessage> MessagesOf(CoreNode node) =>
        node.Taken!.Messages.Select(message => message.Kind == MessageKind.InstallSnapshot ? node.WithSnapshot(message) : message);

    public CoreNode Started(CoreNode node)
    {
        var options = new ConsensusOptions
        {
            Self = node.Id,
            Members = _members,
            ElectionTimeoutTicks = ElectionTicks,
            HeartbeatTicks = 1,
            AppendEntriesMax = 1,

            // This window never fills, like the default one, but it is cheaper to copy.
            InflightAppendsMax = bounds.Entries + 1,
        };
        node.Start(options, new OneTickOfJitter(), new NoProbes());
        return node;
    }

    public bool IsEnabled(CoreNode node, Input input)
    {
        bool leads = node.Core!.Role == ConsensusRole.Leader;
        return input.Kind switch
        {
            ClosureInputKind.Crash or ClosureInputKind.Timeout or ClosureInputKind.Receive => true,
            ClosureInputKind.Compact => bounds.HasSnapshots && node.AppliedIndex > node.Snapshot.Index,
            ClosureInputKind.SnapshotDelivered or ClosureInputKind.SnapshotFailed => bounds.HasSnapshots && leads,
            ClosureInputKind.Read => bounds.HasReads && leads && node.Evidence.ReadsAccepted < ClosureBounds.Reads,
            _ => leads,
        };
    }

    /// <summary>Passes the input to the node, and appends the commands that do the same to the script.</summary>
    public void Begin(CoreNode node, Input input, List<string>? script)
    {
        switch (input.Kind)
        {
            case ClosureInputKind.Crash:
                Restart(node, script);
                break;
            case ClosureInputKind.Timeout:
                int ticks = TickUntilTimeout(node.Core!);
                script?.Add($"tick {node.Id} {ticks}");
                break;
            case ClosureInputKind.Heartbeat:
                script?.Add($"tick {node.Id}");
                node.Core!.Tick();
                break;
            case ClosureInputKind.Write:
                script?.Add($"propose {node.Id} {Payload}");
                node.Core!.TryPropose(LogEntryKind.Command, Encoding.UTF8.GetBytes(Payload), out _);
                break;
            case ClosureInputKind.Compact:
                script?.Add($"compact {node.Id} {node.AppliedIndex}");
                node.TakeSnapshot(node.HandedAt(node.AppliedIndex)!.Term, tail: 0);
                break;
            case ClosureInputKind.SnapshotDelivered or ClosureInputKind.SnapshotFailed:
                bool delivered = input.Kind == ClosureInputKind.SnapshotDelivered;
                script?.Add($"report-snapshot {node.Id} {input.Number} {(delivered ? "delivered" : "failed")}");
                node.Core!.ReportSnapshot(new NodeId(input.Number), delivered);
                break;
            case ClosureInputKind.Unreachable:
                script?.Add($"report-unreachable {node.Id} {input.Number}");
                node.Core!.ReportUnreachable(new NodeId(input.Number));
                break;
            case ClosureInputKind.Read:
                script?.Add($"read {node.Id} {node.Evidence.ReadsAccepted + 1}");
                node.RequestRead((ulong)node.Evidence.ReadsAccepted + 1, Math.Max((ulong)input.Number, node.Core!.CommitIndex));
                break;
            default:
                script?.Add($"receive-copy {ConsensusText.Show(input.Message!)}");
                node.Receive(input.Message!);
                break;
        }
    }

    public void Restart(CoreNode node, List<string>? script)
    {
        script?.AddRange([$"crash {node.Id}", $"restart {node.Id}"]);
        node.Crash();
        bounds.DamageDisk?.Invoke(node);
        Started(node);
    }

    public bool IsWithinBounds(CoreNode node) => node.Core!.Term <= (ulong)bounds.Terms && node.Core.Last.Index <= (ulong)bounds.Entries;

    /// <summary>Does the work of a turn while the checker observes it: all of it, or the part before the crash.</summary>
    public static void Work(CoreNode node, TurnEnd end, ProtocolChecker checker, Action<ConsensusMessage> send)
    {
        void Send(CoreNode sender)
        {
            foreach (ConsensusMessage message in MessagesOf(sender))
            {
                if (end == TurnEnd.Flush || !message.IsPromise)
                {
                    checker.OnSend(sender, message);
                    send(message);
                }
            }
        }

        checker.OnStep(node);
        while (node.Stage != 0 || node.Core!.HasReady)
        {
            node.Work(checker, Send);
            if (end == TurnEnd.Crash)
            {
                Send(node);
                return;
            }
        }
    }

    /// <summary>A leader steps down, a follower stops trusting its leader, and any other node campaigns.</summary>
    private static int TickUntilTimeout(ConsensusCore core)
    {
        // A turn has one timeout. So a follower with pending work does both; it can merely stop trusting after the turn.
        bool hadLeader = HasLiveLeader(core) && (core.Role == ConsensusRole.Leader || !core.HasReady);
        int messages = CoreInternals.Outbox(core).Count;
        int ticks = 0;
        while (ticks < 8 * ElectionTicks && (hadLeader ? HasLiveLeader(core) : CoreInternals.Outbox(core).Count == messages))
        {
            core.Tick();
            ticks++;
        }

        return ticks;
    }

    /// <summary>Leaves a tick between the end of a follower's trust and its own campaign, in which it can vote for another.</summary>
    private sealed class OneTickOfJitter : ChoiceRandom
    {
        protected override uint Draw(uint bound) => 1;

        protected override ulong Draw64() => 1;
    }
}
