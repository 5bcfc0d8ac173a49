using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// A leader that hears a quorum stays in office, and a member that answers is not treated as dead. This checks one core by what it has
/// really received, in its own ticks, so no fault excuses anything. The exhaustive searches leave it out: its counters multiply states.
/// </summary>
internal sealed class OfficePromises(ConsensusOptions options)
{
    private const string StaysRule = "a leader that hears a quorum stays in office, until another wins a pre-vote or it hands over.";
    private const string MemberRule = "a member that answers is not treated as dead: it gets heartbeats, and the entries that it lacks.";
    private const int IgnoredAnswersMax = 2;

    private readonly Dictionary<NodeId, Follower> _followers = [];
    private ulong _ledTerm;
    private ulong _termStart;

    /// <summary>The first promise that the node has broken; null if it has kept all.</summary>
    public BrokenPromise? Broken { get; private set; }

    /// <summary>Passes the message to the core, by way of the node's other promises.</summary>
    public void Step(ConsensusCore core, ConsensusMessage message, ulong incarnation, FollowerPromises promises)
    {
        (bool leads, ulong term) = (Follow(core), core.Term);
        bool hasLeader = leads || promises.BoundTicks(core) > 0;
        bool isAnswer = leads && message.Kind is MessageKind.HeartbeatResponse or MessageKind.AppendResponse && message.Term == term
            && (message.Folder == 0 || message.Folder == options.Incarnation)
            && core.Membership.Find(message.From) is { } member && (member.Incarnation == 0 || member.Incarnation == incarnation);
        if (isAnswer)
        {
            Follower follower = FollowerOf(message.From);
            follower.SilentTicks = 0;
            follower.AsksForEntries |= message.Kind == MessageKind.HeartbeatResponse && core.MatchOf(message.From) < core.Last.Index;
        }

        promises.Step(core, message, incarnation);
        bool provesTerm = message.Term > term && message.Kind switch
        {
            MessageKind.PreVoteRequest => false,
            MessageKind.PreVoteResponse => message.Rejected || !leads,
            MessageKind.VoteRequest => message.Transfer || !hasLeader,
            _ => true,
        };
        bool isDeposed = leads ? core.Role != ConsensusRole.Leader && core.Membership.IsVoter(options.Self)
            : core.Term > term && message.Kind is MessageKind.PreVoteRequest or MessageKind.VoteRequest;
        if (isDeposed && !provesTerm)
        {
            Break("a term ends without need", $"leaves term {term} because of a {message.Kind} of n{message.From}", StaysRule);
        }
    }

    public void Tick(ConsensusCore core)
    {
        (bool leads, ulong term, NodeId? target) = (Follow(core), core.Term, core.TransferTarget);
        core.Tick();
        if (!leads)
        {
            if (core.Term > term && core.Membership.Voters.Length > 1)
            {
                Break("a campaign without a pre-vote", $"begins term {core.Term} after a timeout", StaysRule);
            }

            return;
        }

        foreach (Follower follower in _followers.Values)
        {
            follower.SilentTicks++;
        }

        if (core.Role == ConsensusRole.Leader)
        {
            CheckTransfer(core, target);
            CheckFollowers(core, core.Membership.Voters.AsSpan());
            CheckFollowers(core, core.Membership.Learners.AsSpan());
        }
        else if (HearsQuorum(core))
        {
            Break("a leader steps down although it hears a quorum", $"gives up term {term}", StaysRule);
        }
    }

    public void OnTaken(ConsensusCore core, Ready ready)
    {
        if (!Follow(core))
        {
            return;
        }

        for (int i = 0; i < ready.Messages.Count; i++)
        {
            if (ready.Messages[i].Term == _ledTerm)
            {
                FollowerOf(ready.Messages[i].To).OnSent(ready.Messages[i].Kind);
            }
        }

        foreach ((NodeId id, Follower follower) in _followers)
        {
            bool isIgnored = follower is { AsksForEntries: true, AwaitsSnapshot: false } && core.MatchOf(id) < core.Last.Index;
            follower.AsksForEntries = false;
            if (isIgnored && ++follower.IgnoredAnswers > IgnoredAnswersMax)
            {
                Break("a member that answers gets no entries", $"sends n{id} nothing after entry {core.MatchOf(id)}", MemberRule);
            }
        }
    }

    /// <summary>Until it has committed an entry, a leader may need all voters, because some folders could be wiped ones.</summary>
    private bool HearsQuorum(ConsensusCore core)
    {
        int voters = core.Membership.Voters.Length;
        int heard = core.Membership.Voters.Count(voter => voter.Id == options.Self || IsHeard(FollowerOf(voter.Id)));
        return core.CommitIndex >= _termStart ? heard > voters / 2 : heard == voters;
    }

    private void CheckTransfer(ConsensusCore core, NodeId? before)
    {
        if (core.TransferTarget is { } target && target != before
            && core.Membership.Find(target)?.Priority <= core.Membership.Find(options.Self)?.Priority)
        {
            Break("a transfer without a reason", $"hands over to n{target}, which has no higher priority", StaysRule);
        }
    }

    private void CheckFollowers(ConsensusCore core, ReadOnlySpan<Member> members)
    {
        foreach (Member member in members)
        {
            if (member.Id == options.Self)
            {
                continue;
            }

            Follower follower = FollowerOf(member.Id);
            if (IsHeard(follower) && core.IsSilent(member.Id))
            {
                Break("a member that answers counts as silent", $"heard n{member.Id} {follower.SilentTicks} ticks ago", MemberRule);
            }

            if (++follower.NeglectedTicks > options.HeartbeatTicks && !IsQueuedFor(core, member.Id))
            {
                Break("a member gets no heartbeat", $"has sent n{member.Id} nothing for {follower.NeglectedTicks} ticks", MemberRule);
            }
        }
    }

    private static bool IsQueuedFor(ConsensusCore core, NodeId member) => CoreInternals.Outbox(core).Exists(queued => queued.To == member);

    private bool IsHeard(Follower follower) => follower.SilentTicks < options.ElectionTimeoutTicks;

    private Follower FollowerOf(NodeId id) => _followers.TryGetValue(id, out Follower? known) ? known : _followers[id] = new Follower();

    /// <summary>Resets what is tracked when the leadership changes, and returns whether the node leads.</summary>
    private bool Follow(ConsensusCore core)
    {
        if (core.Role == ConsensusRole.Leader && core.Term != _ledTerm)
        {
            (_ledTerm, _termStart) = (core.Term, core.Last.Index);
            _followers.Clear();
        }

        return core.Role == ConsensusRole.Leader;
    }

    private void Break(string what, string detail, string rule) => Broken ??= new BrokenPromise(what, detail, rule);

    private sealed class Follower
    {
        public long SilentTicks { get; set; } = int.MaxValue;

        public int NeglectedTicks { get; set; }

        /// <summary>Whether it has answered a heartbeat since the last Ready, and lacks entries.</summary>
        public bool AsksForEntries { get; set; }

        public int IgnoredAnswers { get; set; }

        public bool AwaitsSnapshot { get; private set; }

        public void OnSent(MessageKind kind)
        {
            NeglectedTicks = 0;
            if (kind is MessageKind.AppendRequest or MessageKind.InstallSnapshot)
            {
                (AsksForEntries, IgnoredAnswers, AwaitsSnapshot) = (false, 0, kind == MessageKind.InstallSnapshot);
            }
        }
    }
}
