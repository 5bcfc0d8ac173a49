using System.Collections.Immutable;
using SimGraph.Runtime;
using SimGraph.Simulation.States;

namespace Protocols.Commit;

public enum Outcome { Unknown, Committed, Aborted }

public abstract record Node(Outcome Outcome);

public sealed record Coordinator(Outcome Outcome, ImmutableHashSet<int> Prepared) : Node(Outcome);

public sealed record Participant(Outcome Outcome, bool IsPrepared) : Node(Outcome);

public abstract record Message;

public sealed record Prepare : Message;

public sealed record Vote(bool IsYes) : Message;

public sealed record Decision(Outcome Outcome) : Message;

/// <summary>Node 0 coordinates a transaction of three participants. Each of them may abort on its own until it has voted.</summary>
public class TwoPhaseCommit : Protocol<Node, Message>
{
    public override int Nodes => 4;

    public override Node OnStart(ProtocolNode<Message> node)
    {
        node.SetTimer("give up");
        if (node.Id > 0)
        {
            return new Participant(Outcome.Unknown, IsPrepared: false);
        }

        Broadcast(node, new Prepare());
        return new Coordinator(Outcome.Unknown, []);
    }

    public override Node OnMessage(ProtocolNode<Message> node, Node state, int from, Message message)
    {
        switch (state, message)
        {
            case (Participant participant, Prepare):
                bool isYes = participant.Outcome != Outcome.Aborted;
                node.CancelTimer("give up");
                node.Send(from, new Vote(isYes));
                return participant with { IsPrepared = participant.IsPrepared || isYes };
            case (Participant { Outcome: Outcome.Unknown }, Decision decision):
                node.CancelTimer("give up");
                return state with { Outcome = decision.Outcome };
            case (Coordinator { Outcome: Outcome.Unknown }, Vote { IsYes: false }):
                return Decide(node, Outcome.Aborted);
            case (Coordinator { Outcome: Outcome.Unknown } coordinator, Vote):
                ImmutableHashSet<int> prepared = coordinator.Prepared.Add(from);
                return prepared.Count == Nodes - 1 ? Decide(node, Outcome.Committed) : coordinator with { Prepared = prepared };
            default:
                return state;
        }
    }

    public override Node OnTimer(ProtocolNode<Message> node, Node state, string timer) =>
        state is Coordinator ? Decide(node, Outcome.Aborted) : state with { Outcome = Outcome.Aborted };

    // Decisions and a participant's vote are durable. A transaction that has neither is aborted.
    public override Node OnRestart(ProtocolNode<Message> node, Node state) => state switch
    {
        Coordinator => Decide(node, state.Outcome == Outcome.Committed ? Outcome.Committed : Outcome.Aborted),
        Participant { IsPrepared: false, Outcome: Outcome.Unknown } => state with { Outcome = Outcome.Aborted },
        _ => state,
    };

    public override void Check(IReadOnlyList<Node> nodes)
    {
        bool hasCommit = nodes.Any(node => node.Outcome == Outcome.Committed);
        bool hasAbort = nodes.Any(node => node.Outcome == Outcome.Aborted);
        Invariant.Check(!(hasCommit && hasAbort), "no node commits if another aborts");
    }

    public override bool IsGoal(IReadOnlyList<Node> nodes) => nodes.All(node => node.Outcome == Outcome.Committed);

    protected Node Decide(ProtocolNode<Message> node, Outcome outcome)
    {
        node.CancelTimer("give up");
        Broadcast(node, new Decision(outcome));
        return new Coordinator(outcome, []);
    }

    private void Broadcast(ProtocolNode<Message> node, Message message)
    {
        for (int participant = 1; participant < Nodes; participant++)
        {
            node.Send(participant, message);
        }
    }
}

/// <summary>A mistake: the coordinator takes silence for consent.</summary>
public sealed class CommitOnTimeout : TwoPhaseCommit
{
    public override Node OnTimer(ProtocolNode<Message> node, Node state, string timer) =>
        state is Coordinator ? Decide(node, Outcome.Committed) : base.OnTimer(node, state, timer);
}

/// <summary>A mistake: the coordinator announces its decision without writing it to its disk.</summary>
public sealed class ForgottenDecision : TwoPhaseCommit
{
    public override Node OnRestart(ProtocolNode<Message> node, Node state) =>
        base.OnRestart(node, state is Coordinator ? state with { Outcome = Outcome.Unknown } : state);
}
