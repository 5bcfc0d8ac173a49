// Membership changes and leadership transfers on behalf of clients. A change is answered when its entry is applied, with the resulting
// membership; a transfer is answered when the target is seen to lead. A change that is already in effect counts as done, so that a client
// may retry.
//
// Any answer derived from the current membership, including a refusal, is a read: it is sent only once the membership is committed and a
// quorum has confirmed that this node still leads. An operator may shut down a machine based on it.
//
// Before the voters change, the leader appends an empty entry, and waits until a quorum of the future voters holds it. Recent heartbeats
// would not do: an operator often sends the command just after a node has failed. A promotion likewise waits for a learner that
// answers, because under steady writes it may lag at every single moment although it keeps up.

using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

internal sealed partial class ClientRequestHandler
{
    private const string InProgressText = "the previous change, or a transfer, is still in progress";

    private PendingTransfer? _transfer;
    private PendingChange? _change;
    private ulong _decisions;

    /// <summary>Begins the requested operation, or replies with the reason why it cannot.</summary>
    public void Administer(in ReplicaEvent input)
    {
        Invariant.Check(input.Client is not null, "a client request comes with its client");
        AdministrationRequest request;
        try
        {
            request = AdministrationRequest.Decode(input.Body.Span);
        }
        catch (ProtocolException exception)
        {
            input.Client.Reply(input.RequestId, ResponseStatus.Invalid, Encoding.UTF8.GetBytes(exception.Message));
            return;
        }

        if (core.Role != ConsensusRole.Leader)
        {
            input.Client.Reply(input.RequestId, ResponseStatus.NotLeader, Hint());
            return;
        }

        var ticket = new ChangeTicket(core.Term, _decisions);
        if (request.Ticket is { } shown && shown != ticket)
        {
            Reply(input, ResponseStatus.Outdated, ticket.Encode());
            return;
        }

        var node = new NodeId(request.Node);
        switch (request.Kind)
        {
            case AdministrationKind.Describe:
                AnswerConfirmed(input, ResponseStatus.Done, Describe());
                break;
            case AdministrationKind.AddLearner or AdministrationKind.Move when !IsAddress(request.Address):
                Reply(input, ResponseStatus.Invalid, $"'{request.Address}' is not an address of the form host:port");
                break;
            case AdministrationKind.AddLearner:
                Change(input, MembershipChange.Add(new Member(node, request.Address, request.Priority)));
                break;
            case AdministrationKind.Move:
                bool skipsCheck = request.IsForced || IsKnownAt(node, NetworkAddress.Parse(request.Address));
                Change(input, MembershipChange.Move(node, request.Address) with { IsForced = skipsCheck });
                break;
            case AdministrationKind.Promote:
                Change(input, MembershipChange.Promote(node) with { CatchUpIndex = core.CommitIndex });
                break;
            case AdministrationKind.Remove:
                Change(input, MembershipChange.Remove(node) with { IsForced = request.IsForced });
                break;
            default:
                Transfer(input, node);
                break;
        }
    }

    /// <summary>Begins or refuses the waiting change, once its voters have answered or have had the time to.</summary>
    public void ContinueChange()
    {
        if (_change is not { } waiting)
        {
            return;
        }

        MembershipDecision decision = core.Term == waiting.Entry.Term
            ? core.PreviewChange(waiting.Change, waiting.Entry.Index) : MembershipDecision.NotLeader;
        if (!IsWorthWaiting(waiting.Change, decision) || clock.Elapsed() >= waiting.Deadline)
        {
            _change = null;
            Conclude(waiting.Request, waiting.Change, decision);
        }
    }

    /// <summary>Replies to the client of a transfer that has ended.</summary>
    public void ReleaseTransfer()
    {
        if (_transfer is not { } transfer || core.TransferTarget is not null)
        {
            return;
        }

        if (core.Role == ConsensusRole.Leader)
        {
            _transfer = null;
            transfer.Client.Reply(transfer.RequestId, ResponseStatus.Busy, "the transfer ended without a change of leader"u8.ToArray());
        }
        else if (core.Leader is { } leader)
        {
            _transfer = null;
            if (leader == transfer.Target)
            {
                transfer.Client.Reply(transfer.RequestId, ResponseStatus.Done, Describe());
            }
            else
            {
                transfer.Client.Reply(transfer.RequestId, ResponseStatus.OutcomeUnknown, Hint());
            }
        }
    }

    private static bool IsAddress(string text)
    {
        try
        {
            return NetworkAddress.Parse(text).Port > 0;
        }
        catch (FormatException)
        {
            return false;
        }
    }

    private bool IsKnownAt(NodeId node, NetworkAddress address) =>
        node == options.Self ? address == options.Address : address == peers.ClaimedBy(node) || address == peers.AddressForClients(node);

    private bool IsWorthWaiting(in MembershipChange change, MembershipDecision decision) =>
        decision == MembershipDecision.QuorumUnconfirmed
            || (decision == MembershipDecision.NotCaughtUp && core.MatchOf(change.Member.Id) > 0 && !core.IsSilent(change.Member.Id));

    private void Change(in ReplicaEvent input, in MembershipChange change)
    {
        // A slow learner must not delay an urgent change. Promotions do not displace each other, or none of them might finish.
        if (_change is { Change.Kind: MembershipChangeKind.Promote } promotion && change.Kind != MembershipChangeKind.Promote)
        {
            _change = null;
            Reply(promotion.Request, ResponseStatus.Busy, InProgressText);
        }

        MembershipDecision decision = _change is null && !core.IsHandingOver
            ? core.PreviewChange(change, core.Last.Index + 1) : MembershipDecision.NotYet;
        if (IsWorthWaiting(change, decision) && core.TryPropose(LogEntryKind.NoOperation, default, out LogPosition entry))
        {
            // A learner may lag for long, and the client should learn that before its attempt times out.
            TimeSpan patience = decision == MembershipDecision.NotCaughtUp ? options.ElectionTimeout / 2 : options.ElectionTimeout;
            _change = new PendingChange(input, change, entry, clock.Elapsed() + patience);
        }
        else
        {
            Conclude(input, change, decision);
        }
    }

    private void Conclude(in ReplicaEvent input, in MembershipChange change, MembershipDecision preview)
    {
        bool isPostponed = preview is MembershipDecision.NotLeader or MembershipDecision.NotYet or MembershipDecision.NotCaughtUp
            or MembershipDecision.QuorumUnconfirmed;
        _decisions += isPostponed ? 0UL : 1UL;
        LogPosition position = default;
        switch (preview == MembershipDecision.Begun ? core.TryChangeMembership(change, out position) : preview)
        {
            case MembershipDecision.Begun:
                writes.Add(new PendingWrite(position, input.Client!, input.RequestId) { ProposedAt = clock.GetTimestamp() });
                break;
            case MembershipDecision.NoChange:
                AnswerConfirmed(input, ResponseStatus.Done, Describe());
                break;
            case MembershipDecision.NotLeader:
            case MembershipDecision.NotYet:
                Reply(input, ResponseStatus.Busy, InProgressText);
                break;
            case MembershipDecision.NotCaughtUp:
                ulong held = core.MatchOf(change.Member.Id) ?? 0;
                string progress = $"it is known to hold entry {held} of {core.Last.Index}";
                Reply(input, ResponseStatus.Busy, $"node {change.Member.Id} has not caught up: {progress}");
                break;
            case MembershipDecision.QuorumUnconfirmed:
                Reply(input, ResponseStatus.Busy, "too few of the voters that would remain have acknowledged a new entry");
                break;
            case MembershipDecision.WouldLoseQuorum:
                AnswerConfirmed(input, ResponseStatus.Refused, ExplainLostQuorum(change));
                break;
            case MembershipDecision.Unknown:
                AnswerConfirmed(input, ResponseStatus.Refused, $"node {change.Member.Id} is not a member: add it first");
                break;
            case MembershipDecision.LastVoter:
                AnswerConfirmed(input, ResponseStatus.Refused, $"node {change.Member.Id} is the only voter: promote another one first");
                break;
            default:
                AnswerConfirmed(input, ResponseStatus.Refused, "there is no room for another member");
                break;
        }
    }

    private string ExplainLostQuorum(MembershipChange change)
    {
        NodeId subject = change.Member.Id;
        IEnumerable<string> reasons = core.Membership.Voters.Where(voter => voter.Id != subject && core.IsSilent(voter.Id))
            .Select(static voter => $"node {voter.Id} does not answer");
        string remedy = "Start, replace or remove such a node first";
        if (change.Kind == MembershipChangeKind.Move)
        {
            reasons = reasons.Append($"node {subject} has not been seen at {change.Member.Address}");
            remedy = "Check the address, and start the node there first";
        }

        return $"this change of node {subject} would lose the quorum: {string.Join(", ", reasons)}. {remedy}. "
            + "With --force, the cluster may serve nothing until that node returns";
    }

    private void Transfer(in ReplicaEvent input, NodeId target)
    {
        TransferDecision decision = _transfer is null ? core.TryTransferLeadership(target) : TransferDecision.NotYet;
        switch (decision)
        {
            case TransferDecision.Begun:
                _transfer = new PendingTransfer(target, input.Client!, input.RequestId);
                break;
            case TransferDecision.NoChange:
                AnswerConfirmed(input, ResponseStatus.Done, Describe());
                break;
            case TransferDecision.NotCaughtUp:
                Reply(input, ResponseStatus.Busy, $"node {target} has not caught up yet");
                break;
            case TransferDecision.Unknown:
                AnswerConfirmed(input, ResponseStatus.Refused, $"node {target} is not a voter");
                break;
            default:
                Reply(input, ResponseStatus.Busy, "another transfer is in progress");
                break;
        }
    }

    private void AbandonAdministration()
    {
        if (_change is { } waiting)
        {
            _change = null;
            RefuseStopping(waiting.Request);
        }

        _transfer?.Client.Reply(_transfer.RequestId, ResponseStatus.OutcomeUnknown, Hint());
        _transfer = null;
    }

    private void AnswerConfirmed(in ReplicaEvent input, ResponseStatus status, string text) =>
        AnswerConfirmed(input, status, Encoding.UTF8.GetBytes(text));

    // While a change is uncommitted, its outcome is unknown, and so is the answer.
    private void AnswerConfirmed(in ReplicaEvent input, ResponseStatus status, byte[] body)
    {
        if (core.MembershipIndex > core.CommitIndex)
        {
            Reply(input, ResponseStatus.Busy, InProgressText);
        }
        else
        {
            Collect(input, ref _collecting, new PreparedAnswer(status, body));
        }
    }

    private byte[] Describe() => new AdministrationAnswer(core.MembershipIndex, core.Membership).Encode();

    private static void Reply(in ReplicaEvent input, ResponseStatus status, string text) =>
        Reply(input, status, Encoding.UTF8.GetBytes(text));

    private static void Reply(in ReplicaEvent input, ResponseStatus status, byte[] body) =>
        input.Client!.Reply(input.RequestId, status, body);
}
