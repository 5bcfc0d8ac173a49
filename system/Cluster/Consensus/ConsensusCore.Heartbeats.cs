using System.Diagnostics.CodeAnalysis;
using SimGraph.Runtime;
using SimGraph.Storage.Log;

namespace SimGraph.Cluster.Consensus;

public sealed partial class ConsensusCore
{
    private void SendHeartbeats()
    {
        _heartbeatElapsedTicks = 0;
        for (int i = 0; i < _progress.Length; i++)
        {
            if (i == _self)
            {
                continue;
            }

            // A follower may hold a divergent suffix after Match, which must not be committed. If a member's data folder is not recorded,
            // its progress may describe its previous folder.
            FollowerProgress follower = _progress[i];
            ulong commit = IsIdentified(follower) ? Math.Min(CommitIndex, follower.Match) : 0;
            Send(new ConsensusMessage
            {
                Kind = MessageKind.Heartbeat,
                From = _options.Self,
                To = follower.Id,
                Term = Term,
                Commit = commit,
                HintTerm = _log.TryGetTerm(commit, out ulong term) ? term : 0,
                ReadContext = _reads.OpenRound,
                Stamp = _clock,
            });
        }
    }

    private void OnHeartbeat(ConsensusMessage message)
    {
        if (NoticesLoss(message))
        {
            return;
        }

        CommitTo(message.Commit);
        Send(new ConsensusMessage
        {
            Kind = MessageKind.HeartbeatResponse,
            From = _options.Self,
            To = message.From,
            Term = Term,
            ReadContext = message.ReadContext,
            Stamp = message.Stamp,
        });
    }

    /// <summary>
    /// Heartbeat responses also detect lost appends. An unanswered probe is repeated. Unacknowledged appends are followed by an empty one,
    /// which the follower rejects if they were lost and acknowledges if only the responses were lost.
    /// </summary>
    private void OnHeartbeatResponse(ConsensusMessage message, int sender)
    {
        FollowerProgress follower = _progress[sender];
        follower.LastContactTick = _now;
        if (message.Stamp > follower.AnsweredStamp && message.Stamp <= _clock)
        {
            follower.AnsweredStamp = message.Stamp;
        }

        if (follower.IsVoter)
        {
            _reads.Acknowledge(message.ReadContext, sender, _confirmedReads);
        }

        if (follower.State == FollowerState.Probe)
        {
            SendAppend(follower, withEntries: true);
        }
        else if (follower.State == FollowerState.Replicate && follower.Match < follower.Next - 1)
        {
            SendAppend(follower, withEntries: false);
        }

        ContinueTransfer(follower);
    }
}
