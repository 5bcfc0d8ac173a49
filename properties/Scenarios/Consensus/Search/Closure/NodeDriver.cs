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
        };
        node.Start(options, new OneTickOfJitter(), new NoProbes());
        return node;
    }

    public bool IsEnabled(CoreNode node, Input input)
    {
        bool leads = node.Core!.Role == ConsensusRole.Leader;
        return input.Kind switch
        {
            InputKind.Crash or InputKind.Timeout or InputKind.Receive => true,
            InputKind.Compact => bounds.HasSnapshots && node.AppliedIndex > node.Snapshot.Index,
            InputKind.SnapshotDelivered or InputKind.SnapshotFailed => bounds.HasSnapshots && leads,
            _ => leads,
        };
    }

    /// <summary>Passes the input to the node, and appends the commands that do the same to the script.</summary>
    public void Begin(CoreNode node, Input input, List<string>? script)
    {
        switch (input.Kind)
        {
            case InputKind.Crash:
                script?.AddRange([$"crash {node.Id}", $"restart {node.Id}"]);
                node.Crash();
                bounds.DamageDisk?.Invoke(node);
                Started(node);
                break;
            case InputKind.Timeout:
                int ticks = TickUntilTimeout(node.Core!);
                script?.Add($"tick {node.Id} {ticks}");
                break;
            case InputKind.Heartbeat:
                script?.Add($"tick {node.Id}");
                node.Core!.Tick();
                break;
            case InputKind.Write:
                script?.Add($"propose {node.Id} {Payload}");
                node.Core!.TryPropose(LogEntryKind.Command, Encoding.UTF8.GetBytes(Payload), out _);
                break;
            case InputKind.Compact:
                script?.Add($"compact {node.Id} {node.AppliedIndex}");
                node.TakeSnapshot(node.HandedAt(node.AppliedIndex)!.Term, tail: 0);
                break;
            case InputKind.SnapshotDelivered or InputKind.SnapshotFailed:
                bool delivered = input.Kind == InputKind.SnapshotDelivered;
                script?.Add($"report-snapshot {node.Id} {input.Number} {(delivered ? "delivered" : "failed")}");
                node.Core!.ReportSnapshot(new NodeId(input.Number), delivered);
                break;
            case InputKind.Read:
                script?.Add($"read {node.Id} 1");
                node.RequestRead(1, (ulong)input.Number);
                break;
            default:
                script?.Add($"receive-copy {ConsensusText.Show(input.Message!)}");
                node.Receive(input.Message!);
                break;
        }
    }

    /// <summary>Does all work of the node while the checker observes it. Returns false if the node leaves the bounds.</summary>
    public bool Work(CoreNode node, ProtocolChecker checker, Action<ConsensusMessage> send, Action? afterStage = null)
    {
        void Send(CoreNode sender)
        {
            foreach (ConsensusMessage message in MessagesOf(sender))
            {
                checker.OnSend(sender, message);
                send(message);
            }
        }

        if (!IsWithinBounds(node.Core!))
        {
            return false;
        }

        checker.OnStep(node);
        afterStage?.Invoke();
        while (node.Stage != 0 || node.Core!.HasReady)
        {
            node.Work(checker, Send);
            afterStage?.Invoke();
        }

        return IsWithinBounds(node.Core);
    }

    /// <summary>A leader steps down, a follower stops trusting its leader, and any other node campaigns.</summary>
    private static int TickUntilTimeout(ConsensusCore core)
    {
        bool hadLeader = HasLiveLeader(core);
        int ticks = 0;
        while (ticks < 8 * ElectionTicks && (hadLeader ? HasLiveLeader(core) : !core.HasReady))
        {
            core.Tick();
            ticks++;
        }

        return ticks;
    }

    private bool IsWithinBounds(ConsensusCore core) => core.Term <= (ulong)bounds.Terms && core.Last.Index <= (ulong)bounds.Entries;

    /// <summary>Leaves a tick between the end of a follower's trust and its own campaign, in which it can vote for another.</summary>
    private sealed class OneTickOfJitter : ChoiceRandom
    {
        protected override uint Draw(uint bound) => 1;

        protected override ulong Draw64() => 1;
    }
}
