using SimGraph.Cluster.Consensus;
using SimGraph.Runtime;

namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>
/// Keeps the sets of messages small. A sound node ignores a message of a term that it has left, or answers with its own term. So six
/// messages of term 0, which a node may always receive, stand for all of those. <see cref="AreHarmless"/> checks that they may.
/// </summary>
internal sealed class LateMessages(StepTable table)
{
    private static readonly MessageKind[] Answered = [MessageKind.Heartbeat, MessageKind.VoteRequest, MessageKind.PreVoteRequest];

    private readonly StateCopy _copy = new();
    private readonly Dictionary<(int Messages, int Receiver, int Term), int> _current = [];

    /// <summary>The inputs that stand for the late messages to a node.</summary>
    public IEnumerable<int> StandInsFor(int node) =>
        from sender in Enumerable.Range(0, ClosureBounds.Nodes)
        where sender != node
        from kind in Answered
        select table.Intern(new ConsensusMessage { Kind = kind, From = new NodeId(sender + 1), To = new NodeId(node + 1), Term = 0 });

    /// <summary>Removes from each inbox the messages of the terms that its node has left.</summary>
    public PerNode Without(PerNode inboxes, PerNode terms) =>
        new(Without(inboxes.First, 0, terms.First), Without(inboxes.Second, 1, terms.Second), Without(inboxes.Third, 2, terms.Third));

    /// <summary>Whether every known late message does nothing, or the same as a stand-in, in every known state of its receiver.</summary>
    public bool AreHarmless()
    {
        try
        {
            // Each state of a lost turn also occurs in a turn that is written.
            return table.States.All(state => state.End == TurnEnd.Crash || AreHarmlessTo(state.Node));
        }
        catch (InvariantViolationException)
        {
            return false;
        }
    }

    private int Without(int messages, int receiver, int term)
    {
        if (messages == 0)
        {
            return 0;
        }

        if (!_current.TryGetValue((messages, receiver, term), out int current))
        {
            _current[(messages, receiver, term)] = current = Filter(messages, table.InputsOf(receiver), (ulong)term);
        }

        return current;
    }

    private int Filter(int messages, IReadOnlyList<Input> inputs, ulong term) =>
        table.Sets.Of(table.Sets[messages].Where(input => inputs[input].Message!.Term >= term));

    private bool AreHarmlessTo(CoreNode state)
    {
        IReadOnlyList<Input> inputs = table.InputsOf(state.Id.Value - 1);
        ulong unchanged = NodeHash.Of(state);
        CoreNode node = _copy.Of(state);

        ulong EffectOf(Input input)
        {
            node.Receive(input.Message!);
            (ulong after, ulong answers) = (NodeHash.Of(node), NodeHash.OfOutbox(node));
            CoreInternals.Outbox(node.Core!).Clear();
            node = after == unchanged ? node : _copy.Of(state);
            return ObjectGraphHash.Append(after, answers);
        }

        ulong nothing = ObjectGraphHash.Append(unchanged, NodeHash.OfOutbox(state));
        Input[] late = [.. inputs.Where(input => input.Message?.Term < state.Core!.Term)];
        HashSet<ulong> allowed = [nothing, .. late.Where(static input => input.Message!.Term == 0).Select(EffectOf)];
        return Array.TrueForAll(late, input => allowed.Contains(EffectOf(input)));
    }
}
