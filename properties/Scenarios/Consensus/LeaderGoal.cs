using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Consensus;

/// <summary>What the current leader of a recovering cluster has yet to achieve.</summary>
/// <param name="isBusy">Whether writes never pause.</param>
/// <param name="stableTicks">The time for which it must stay in office.</param>
internal sealed class LeaderGoal(bool isBusy, int stableTicks)
{
    private ulong _term;
    private int _ticksInOffice;

    public bool IsBusy => isBusy;

    /// <summary>Allows for many split votes, and for several leaders that yield before one stays.</summary>
    public int TicksMax => 300 + (10 * stableTicks);

    public bool IsStable => _ticksInOffice > stableTicks;

    /// <summary>The entry that the members must apply.</summary>
    public ulong Index { get; set; }

    /// <summary>The context of the read that must be confirmed; null until it has begun.</summary>
    public ulong? Read { get; set; }

    public bool HasWritten { get; set; }

    /// <summary>Called in each tick in which there is a leader.</summary>
    public void Follow(ConsensusCore leader)
    {
        if (leader.Term != _term)
        {
            (_term, _ticksInOffice, Index, Read, HasWritten) = (leader.Term, 0, leader.Last.Index, null, false);
        }

        _ticksInOffice++;
    }
}
