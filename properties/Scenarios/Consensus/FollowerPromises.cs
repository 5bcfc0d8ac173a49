using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Tracing;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// Checks each response of a node at the moment of its decision. A wrong response does harm only in rare schedules, so a check of the
/// harm alone would seldom find it. The rules are stated here again, so that a defect in the core cannot hide itself.
/// </summary>
internal sealed class FollowerPromises
{
    private const string LeaseRule = "a node that has answered a leader neither votes nor campaigns for the minimum election timeout, "
        + "even if it learns of a newer term, unless a leader hands over. Leases rely on that.";

    private ulong _electionTicks;
    private ulong _leaderTerm;
    private ulong _boundUntilTick;
    private BrokenPromise? _broken;

    /// <summary>For how many more ticks the node must not help to elect another leader.</summary>
    /// <param name="core">Null while the node is down.</param>
    public ulong BoundTicks(ConsensusCore? core) =>
        _boundUntilTick - Math.Min(_boundUntilTick, core is null ? 0 : CoreInternals.Ticks(core));

    /// <summary>The next core counts its ticks from 0.</summary>
    public void OnCrash(ConsensusCore? core) => _boundUntilTick = BoundTicks(core);

    public void OnStart(ConsensusOptions options, HardState durable)
    {
        _electionTicks = (ulong)options.ElectionTimeoutTicks;

        // Only a lease needs the promise to outlast a restart. A node without a durable term has sent no response to a leader.
        if (options.LeaseDriftBound is null || durable.Term == 0)
        {
            (_leaderTerm, _boundUntilTick) = (0, 0);
        }
    }

    /// <summary>Passes the message to the core, and checks its responses.</summary>
    public void Step(ConsensusCore core, ConsensusMessage request, ulong incarnation)
    {
        List<ConsensusMessage> outbox = CoreInternals.Outbox(core);
        (int earlier, ulong term) = (outbox.Count, core.Term);
        core.Step(request, incarnation);
        for (int i = earlier; i < outbox.Count; i++)
        {
            OnResponse(core, request, outbox[i]);
        }

        // No folder returns to an older copy here, so a node that notices a loss has acknowledged what was not durable.
        if (request.Kind == MessageKind.Heartbeat && core.Term > Math.Max(term, request.Term))
        {
            _broken ??= new BrokenPromise(
                "lost acknowledged entries", $"lacks the committed entry of \"{RaftText.Of(request)}\" of n{request.From}",
                "a follower acknowledges only durable entries, and a leader calls an entry committed only if the follower holds it.");
        }

        // A leader that hands over has given up its lease.
        if (request.Kind == MessageKind.TimeoutNow && request.Term >= term && core.Role == ConsensusRole.Candidate)
        {
            _boundUntilTick = 0;
        }
    }

    /// <summary>The first promise that the node has broken; null if it has kept all.</summary>
    public BrokenPromise? Check(ConsensusCore core)
    {
        bool campaigns = core.Role is ConsensusRole.PreCandidate or ConsensusRole.Candidate;
        return _broken ?? (campaigns && BoundTicks(core) > 0
            ? new BrokenPromise("a campaign during a lease", $"campaigns {DescribeLease(core)}", LeaseRule)
            : null);
    }

    private static BrokenPromise? CheckAcknowledgement(ConsensusCore core, ConsensusMessage request, ConsensusMessage response)
    {
        ulong compared = Math.Max(request.Previous.Index + (ulong)request.Entries.Count, core.CommitIndex);
        return request.Term == core.Term && response.Previous.Index <= compared ? null : new BrokenPromise(
            "an acknowledgement of entries that may differ from the leader's", Describe(request, response),
            "a follower acknowledges only committed entries, and those that a request of its present term has shown to be the leader's.");
    }

    private static BrokenPromise? CheckEcho(ConsensusCore core, ConsensusMessage request, ConsensusMessage response)
    {
        bool isEcho = (response.Term, response.ReadContext, response.Stamp) == (request.Term, request.ReadContext, request.Stamp);
        return isEcho && request.Term == core.Term ? null : new BrokenPromise(
            "a wrong response to a heartbeat", $"{Describe(request, response)} in term {core.Term}",
            "a node confirms only a heartbeat of its present term, and repeats its round and its time. Reads rely on that.");
    }

    private static string Describe(ConsensusMessage request, ConsensusMessage response) =>
        $"answers \"{RaftText.Of(request)}\" of n{request.From} with \"{RaftText.Of(response)}\"";

    private void OnResponse(ConsensusCore core, ConsensusMessage request, ConsensusMessage response)
    {
        _broken ??= response switch
        {
            { Kind: MessageKind.VoteResponse or MessageKind.PreVoteResponse, Rejected: false } => CheckVote(core, request),
            { Kind: MessageKind.AppendResponse, Rejected: false } => CheckAcknowledgement(core, request, response),
            { Kind: MessageKind.HeartbeatResponse } => CheckEcho(core, request, response),
            _ => null,
        };
        if (response.Kind is MessageKind.HeartbeatResponse or MessageKind.AppendResponse && request.Term == core.Term)
        {
            (_leaderTerm, _boundUntilTick) = (core.Term, CoreInternals.Ticks(core) + _electionTicks);
        }
    }

    private BrokenPromise? CheckVote(ConsensusCore core, ConsensusMessage request)
    {
        if (BoundTicks(core) > 0 && request.Term > _leaderTerm && !request.Transfer)
        {
            return new BrokenPromise(
                "a vote during a lease", $"grants \"{RaftText.Of(request)}\" of n{request.From} {DescribeLease(core)}", LeaseRule);
        }

        (LogPosition own, LogPosition other) = (core.Last, request.Previous);
        bool isOlder = other.Term != own.Term ? other.Term < own.Term : other.Index < own.Index;
        return !isOlder ? null : new BrokenPromise(
            "a vote for a candidate with an older log",
            $"grants \"{RaftText.Of(request)}\" of n{request.From}, although its own log ends with {RaftText.Of(own)}",
            "a voter refuses a candidate whose log ends in an older term than its own, or in the same term at a lower index.");
    }

    private string DescribeLease(ConsensusCore core) =>
        $"after only {_electionTicks - BoundTicks(core)} of the {_electionTicks} ticks that it promised the leader of term {_leaderTerm}";
}
