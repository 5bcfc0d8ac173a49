using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// What a leader has really been told in its term, to compare with what it concludes. A response counts for a read only if its round is
/// higher than any that was sent before the read began. Otherwise it could be a late copy of a response to an earlier heartbeat.
/// </summary>
internal sealed class LeaderEvidence
{
    private ulong _term;

    // Indexed by the id of the follower.
    private ulong[] _acknowledged = [];

    /// <summary>The highest round of the heartbeats that the leader has sent in its term.</summary>
    public ulong NewestRound { get; private set; }

    /// <summary>Whether the leader has asked another node to campaign in its term.</summary>
    public bool HasSentTimeoutNow { get; private set; }

    public List<UnconfirmedRead> Reads { get; } = [];

    /// <summary>The number of reads in the leader's term.</summary>
    public int ReadsAccepted { get; private set; }

    public void OnRead(CoreNode leader, ulong context, ulong committedIndex)
    {
        Follow(leader.Core);
        ReadsAccepted++;
        Reads.Add(new UnconfirmedRead(context, committedIndex, _term, NewestRound) { Responders = 1u << leader.Id.Value });
    }

    /// <summary>Called before the core handles the message.</summary>
    public void OnReceive(ConsensusCore core, ConsensusMessage message, ulong incarnation)
    {
        if (!Follow(core) || message.Term != _term)
        {
            return;
        }

        int sender = message.From.Value;
        if (message is { Kind: MessageKind.AppendResponse, Rejected: false })
        {
            Array.Resize(ref _acknowledged, Math.Max(_acknowledged.Length, sender + 1));
            _acknowledged[sender] = Math.Max(_acknowledged[sender], message.Previous.Index);
        }
        else if (message.Kind == MessageKind.HeartbeatResponse && core.Membership.Find(message.From) is { } member)
        {
            bool isOfMember = member.Incarnation == 0 || member.Incarnation == incarnation;
            Count(core.Membership, isOfMember ? 1u << sender : 0, message.ReadContext);
        }
    }

    public void OnTaken(ConsensusCore core, Ready ready)
    {
        if (!Follow(core))
        {
            return;
        }

        // A sole voter needs no response.
        Count(core.Membership, responder: 0, round: 0);
        for (int i = 0; i < ready.Messages.Count; i++)
        {
            HasSentTimeoutNow |= ready.Messages[i].Kind == MessageKind.TimeoutNow && ready.Messages[i].Term == _term;
            if (ready.Messages[i] is { Kind: MessageKind.Heartbeat } heartbeat && heartbeat.Term == _term)
            {
                NewestRound = Math.Max(NewestRound, heartbeat.ReadContext);
            }
        }
    }

    public void OnCrash()
    {
        Follow(core: null);
        Reads.Clear();
    }

    /// <summary>Removes a read; null if none has this context.</summary>
    public UnconfirmedRead? EndRead(ulong context)
    {
        int index = Reads.FindIndex(read => read.Context == context);
        if (index < 0)
        {
            return null;
        }

        UnconfirmedRead ended = Reads[index];
        Reads.RemoveAt(index);
        return ended;
    }

    public ulong AcknowledgedBy(NodeId follower) => follower.Value < _acknowledged.Length ? _acknowledged[follower.Value] : 0;

    /// <summary>Forgets the evidence of a leadership that has ended, and returns whether the node leads.</summary>
    private bool Follow(ConsensusCore? core)
    {
        ulong term = core is { Role: ConsensusRole.Leader } ? core.Term : 0;
        if (term != _term)
        {
            (_term, NewestRound, ReadsAccepted, HasSentTimeoutNow, _acknowledged) = (term, 0, 0, false, []);
        }

        return term != 0;
    }

    private void Count(Membership membership, uint responder, ulong round)
    {
        for (int i = 0; i < Reads.Count; i++)
        {
            UnconfirmedRead read = Reads[i];
            if (read.HasQuorum || read.Term != _term)
            {
                continue;
            }

            uint responders = read.Responders | (round > read.EarlierRound ? responder : 0);
            uint voters = 0;
            foreach (Member voter in membership.Voters)
            {
                voters += (responders >> voter.Id.Value) & 1;
            }

            Reads[i] = read with { Responders = responders, HasQuorum = voters > membership.Voters.Length / 2 };
        }
    }
}
