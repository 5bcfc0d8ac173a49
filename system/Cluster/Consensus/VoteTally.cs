// The votes of one ballot. A ballot is bound to its term and kind when it begins; a vote cast for another term or kind is not counted, so
// votes gathered for term T cannot elect in T + 1. Each voter counts once, even if the network duplicates its vote.

namespace SimGraph.Cluster.Consensus;

internal sealed class VoteTally
{
    private Ballot[] _ballots = [];
    private int _voters;
    private int _granted;
    private int _rejected;
    private int _uncertain;
    private ulong _term;
    private bool _preVote;

    private enum Ballot : byte
    {
        None = 0,
        Granted = 1,
        Rejected = 2,
        Uncertain = 3,
    }

    /// <summary>Uncertain votes (see ConsensusCore.CutTail.cs) count only if every voter has granted its vote.</summary>
    public VoteOutcome Outcome => Quorum.Outcome(_voters, _granted == _voters ? _granted : _granted - _uncertain, _rejected);

    /// <param name="term">Only votes for this term count.</param>
    /// <param name="preVote">Whether this ballot counts pre-votes.</param>
    /// <param name="slots">Number of members; each has a slot for its vote.</param>
    /// <param name="voters">Number of voters among them.</param>
    public void Begin(ulong term, bool preVote, int slots, int voters)
    {
        _voters = voters;
        _term = term;
        _preVote = preVote;
        _granted = 0;
        _rejected = 0;
        _uncertain = 0;
        _ballots = new Ballot[slots];
    }

    public bool HasGranted(int slot) => _ballots[slot] is Ballot.Granted or Ballot.Uncertain;

    public bool IsCertain(int slot) => _ballots[slot] == Ballot.Granted;

    public void Record(ulong term, bool preVote, int slot, bool granted, bool isUncertain = false)
    {
        if (term != _term || preVote != _preVote || _ballots[slot] != Ballot.None)
        {
            return;
        }

        _ballots[slot] = !granted ? Ballot.Rejected : isUncertain ? Ballot.Uncertain : Ballot.Granted;
        if (granted)
        {
            _granted++;
            _uncertain += isUncertain ? 1 : 0;
        }
        else
        {
            _rejected++;
        }
    }
}
