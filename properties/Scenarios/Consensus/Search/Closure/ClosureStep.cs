namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>What a node does with an input. Inputs with the same effect share one object.</summary>
/// <param name="target">The node's next state, if the turn ends after this input.</param>
/// <param name="continued">Its next state if the turn continues. Equal to the target if the end of the turn only sends messages.</param>
/// <param name="sent">For each receiver, the set of the messages that it is sent.</param>
/// <param name="observation">Null if the step shows the checker nothing that depends on the history.</param>
internal sealed class ClosureStep(int target, int continued, PerNode sent, Observation? observation)
{
    public int Target => target;

    public int Continued => continued;

    public PerNode Sent => sent;

    public Observation? Observation => observation;

    /// <summary>The last closure that has taken this step.</summary>
    public int Mark { get; set; }
}

/// <summary>
/// What the checker observes of a step, such as "node 2 votes in term 1". Many steps look alike to it, so in each history it judges one of
/// them for all.
/// </summary>
/// <param name="id">A number that no other observation has.</param>
/// <param name="before">The node before that step.</param>
/// <param name="input">The input of that step.</param>
/// <param name="mayChangeHistory">Whether the step writes to the disk, wins an election, or commits as a leader.</param>
internal sealed class Observation(int id, ClosureNode before, Input input, bool mayChangeHistory)
{
    public int Id => id;

    public ClosureNode Before => before;

    public Input Input => input;

    public bool MayChangeHistory => mayChangeHistory;
}
