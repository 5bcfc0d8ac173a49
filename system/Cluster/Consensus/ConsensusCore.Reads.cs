// Linearizable reads by read-index (dissertation 6.4; the rounds themselves are kept in ReadRounds) and by lease (6.4.1).
//
// A lease is measured on the leader's clock from the time it sent a heartbeat that a voter answered. The voter answered while following
// this leader, and helps elect no other node until it has counted an election timeout of its own ticks from then (stickiness), even across
// a restart. Its ticks come no faster than its clock, except for two at the ends of the interval, and its clock runs at most 1 + bound
// times as fast as the leader's. So no later leader can be elected until LeaseTicks have passed on the leader's clock since the heartbeats
// that a quorum answered were sent. A transfer lets voters break that promise at any later time in the term, so it disables leases until
// the next term. Leases use the leader's clock and not its tick count, because a paused leader ticks late.

using SimGraph.Runtime.Probes;

namespace SimGraph.Cluster.Consensus;

public sealed partial class ConsensusCore
{
    private ulong _clock;
    private bool _leaseRevoked;

    /// <summary>A new leader knows what is committed only once an entry of its own term is (6.4, step 1).</summary>
    private bool CanBeginReadRound => Role == ConsensusRole.Leader && _reads.CanBegin && CommitIndex >= _termStartIndex;

    /// <summary>
    /// Requests a linearizable read. The result appears in <see cref="Ready.Reads"/> or <see cref="Ready.FailedReads"/>, provided that the
    /// owner keeps ticking the core, so that a leader without a quorum steps down.
    /// </summary>
    /// <param name="context">Identifies the read; opaque to the core.</param>
    /// <returns>False when this node does not lead, or too many reads are pending.</returns>
    public bool TryRequestRead(ulong context)
    {
        if (Role != ConsensusRole.Leader || _reads.Count + _confirmedReads.Count + _failedReads.Count >= _options.PendingReadsMax)
        {
            return false;
        }

        _reads.Add(context);
        return true;
    }

    /// <summary>
    /// Reports the owner's monotonic clock, in ticks, rounded down and starting at 1. There are no leases if the clock is never reported or
    /// stands still.
    /// </summary>
    public void ObserveClock(ulong ticks) => _clock = Math.Max(_clock, ticks);

    /// <summary>
    /// A linearizable read that relies on a lease instead of a read round. Call <see cref="ObserveClock"/> first, after the read was
    /// requested.
    /// </summary>
    /// <param name="index">The read may be answered once the state machine has applied this index.</param>
    /// <returns>
    /// False when this node does not lead, leases are off, or the lease cannot be proven valid. Use <see cref="TryRequestRead"/> in that
    /// case.
    /// </returns>
    public bool TryLeaseRead(out ulong index)
    {
        index = CommitIndex;
        if (Role != ConsensusRole.Leader || _options.LeaseTicks == 0 || _leaseRevoked || CommitIndex < _termStartIndex)
        {
            return false;
        }

        int voters = 0;
        for (int i = 0; i < _progress.Length; i++)
        {
            if (_progress[i].IsVoter)
            {
                _voterScratch[voters++] = i == _self ? _clock : _progress[i].AnsweredStamp;
            }
        }

        ulong sent = Quorum.ReachedIndex(_voterScratch);
        bool holds = sent > 0 && _clock - sent < (ulong)_options.LeaseTicks;
        if (!holds)
        {
            _probes.Reachable("raft.lease-expired");
        }

        return holds;
    }

    private void BeginReadRound()
    {
        if (!CanBeginReadRound)
        {
            return;
        }

        _reads.Begin(CommitIndex, _progress.Length, _voterCount);
        ulong round = _reads.OpenRound;
        if (_voterCount > 1 || !IsVoter)
        {
            SendHeartbeats();
        }

        if (IsVoter)
        {
            _reads.Acknowledge(round, _self, _confirmedReads);
        }
    }
}
