using System.Collections.Immutable;
using SimGraph.Runtime;
using SimGraph.Simulation.States;

namespace Protocols.Synod;

public sealed record Proposal(int Ballot, string Value);

public abstract record Node;

public sealed record Acceptor(int Promised, Proposal? Accepted) : Node;

/// <summary>A proposer that has no ballot under way, with its last one and the value that it knows to be chosen.</summary>
public sealed record Idle(int Ballot, string? Chosen) : Node;

public sealed record Preparing(int Ballot, ImmutableHashSet<int> Promises, Proposal? Highest) : Node;

public sealed record Proposing(Proposal Proposal, ImmutableHashSet<int> Votes) : Node;

public abstract record Message;

public sealed record Prepare(int Ballot) : Message;

public sealed record Promise(int Ballot, Proposal? Accepted) : Message;

public sealed record Accept(Proposal Proposal) : Message;

public sealed record Accepted(int Ballot) : Message;

/// <summary>Single-decree Paxos. Nodes 0 to 2 accept, and nodes 3 and 4 propose. Each timeout begins a ballot.</summary>
public class Paxos : Protocol<Node, Message>
{
    private const int Acceptors = 3;
    private const int Proposers = 2;
    private const int Majority = 2;

    public override int Nodes => Acceptors + Proposers;

    public override Node OnStart(ProtocolNode<Message> node)
    {
        if (node.Id < Acceptors)
        {
            return new Acceptor(0, null);
        }

        // One proposer has the odd ballots, and the other the even ones.
        node.SetTimer("ballot");
        return new Idle(Acceptors - node.Id, null);
    }

    public override Node OnTimer(ProtocolNode<Message> node, Node state, string timer)
    {
        int ballot = BallotOf(state) + Proposers;
        Broadcast(node, new Prepare(ballot));
        node.SetTimer("ballot");
        return new Preparing(ballot, [], null);
    }

    public override Node OnMessage(ProtocolNode<Message> node, Node state, int from, Message message)
    {
        switch (state, message)
        {
            case (Acceptor acceptor, Prepare prepare) when prepare.Ballot > acceptor.Promised:
                node.Send(from, new Promise(prepare.Ballot, acceptor.Accepted));
                return acceptor with { Promised = prepare.Ballot };
            case (Acceptor acceptor, Accept(var proposal)) when proposal.Ballot >= acceptor.Promised:
                node.Send(from, new Accepted(proposal.Ballot));
                return new Acceptor(proposal.Ballot, proposal);
            case (Preparing preparing, Promise promise) when promise.Ballot == preparing.Ballot:
                Proposal? highest = promise.Accepted?.Ballot > (preparing.Highest?.Ballot ?? 0) ? promise.Accepted : preparing.Highest;
                preparing = new Preparing(preparing.Ballot, preparing.Promises.Add(from), highest);
                return preparing.Promises.Count < Majority ? preparing : Propose(node, preparing);
            case (Proposing proposing, Accepted accepted) when accepted.Ballot == proposing.Proposal.Ballot:
                proposing = proposing with { Votes = proposing.Votes.Add(from) };
                if (proposing.Votes.Count < Majority)
                {
                    return proposing;
                }

                node.CancelTimer("ballot");
                return new Idle(accepted.Ballot, proposing.Proposal.Value);
            default:
                return state;
        }
    }

    // An acceptor keeps everything on its disk, and a proposer its last ballot and the chosen value.
    public override Node OnRestart(ProtocolNode<Message> node, Node state)
    {
        if (state is Acceptor or Idle { Chosen: not null })
        {
            return state;
        }

        node.SetTimer("ballot");
        return new Idle(BallotOf(state), null);
    }

    public override void Check(IReadOnlyList<Node> nodes) => Invariant.Check(Chosen(nodes).Distinct().Count() <= 1, "one value is chosen");

    public override bool IsGoal(IReadOnlyList<Node> nodes) => Chosen(nodes).Count() == Proposers;

    protected virtual string ValueOf(Proposal? highest, string own) => highest?.Value ?? own;

    private static IEnumerable<string> Chosen(IReadOnlyList<Node> nodes) => nodes.Select(node => (node as Idle)?.Chosen).OfType<string>();

    private static int BallotOf(Node proposer) => proposer switch
    {
        Preparing preparing => preparing.Ballot,
        Proposing proposing => proposing.Proposal.Ballot,
        _ => ((Idle)proposer).Ballot,
    };

    private static void Broadcast(ProtocolNode<Message> node, Message message)
    {
        for (int acceptor = 0; acceptor < Acceptors; acceptor++)
        {
            node.Send(acceptor, message);
        }
    }

    private Proposing Propose(ProtocolNode<Message> node, Preparing preparing)
    {
        var proposal = new Proposal(preparing.Ballot, ValueOf(preparing.Highest, node.Id == Acceptors ? "tea" : "coffee"));
        Broadcast(node, new Accept(proposal));
        return new Proposing(proposal, []);
    }
}

/// <summary>A mistake: a proposer insists on its own value, although an acceptor has reported another.</summary>
public sealed class StubbornProposer : Paxos
{
    protected override string ValueOf(Proposal? highest, string own) => own;
}

/// <summary>A mistake: an acceptor writes what it accepts to its disk, but not what it promises.</summary>
public sealed class ForgottenPromise : Paxos
{
    public override Node OnRestart(ProtocolNode<Message> node, Node state) =>
        state is Acceptor acceptor ? acceptor with { Promised = acceptor.Accepted?.Ballot ?? 0 } : base.OnRestart(node, state);
}
