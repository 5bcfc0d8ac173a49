using SimGraph.Cluster.Consensus;
using static SimGraph.Properties.Consensus.Search.ObjectGraphHash;

namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>Decides which steps the checker must judge in every history, and which of those look alike to it.</summary>
internal sealed class Observations
{
    private readonly Dictionary<ulong, Observation> _known = [];

    /// <summary>For a step whose turn is written. Returns null if no check of it depends on the history.</summary>
    /// <param name="source">The state that gets the input.</param>
    /// <param name="input">The input.</param>
    /// <param name="before">The node as the history knows it, which includes the earlier inputs of the turn.</param>
    /// <param name="after">The node after the turn.</param>
    /// <param name="vote">The hash of the votes and the requests for votes that the step sends; 0 for none.</param>
    public Observation? OfFlush(ClosureNode source, Input input, CoreNode before, CoreNode after, ulong vote)
    {
        bool writesLog = input.Kind != ClosureInputKind.Compact
            && (after.Snapshot != before.Snapshot || NodeHash.OfLog(after.Handed) != NodeHash.OfLog(before.Handed));
        bool isElected = after.Core!.Role == ConsensusRole.Leader && before.Core!.Role != ConsensusRole.Leader;
        bool mayChangeHistory = writesLog || after.DurableHard != before.DurableHard || isElected || Commits(before, after);
        bool learnsOfCommit = after.Core.CommitIndex > before.Core!.CommitIndex || after.AppliedIndex > before.AppliedIndex;
        return mayChangeHistory || learnsOfCommit || vote != 0
            ? Intern(Append(Append(NodeHash.View(before), NodeHash.View(after)), vote), source, input, mayChangeHistory)
            : null;
    }

    /// <summary>For a step whose turn is lost. Only a leader's election, entries and commits leave a trace.</summary>
    /// <param name="source">The state that gets the input.</param>
    /// <param name="input">The input.</param>
    /// <param name="after">The node just before its crash.</param>
    public Observation? OfCrash(ClosureNode source, Input input, CoreNode after)
    {
        bool appends = after.Core!.Role == ConsensusRole.Leader && after.Core.Last != source.Node.Core!.Last;
        return appends || Commits(source.Node, after)
            ? Intern(Append(NodeHash.View(source.Node), NodeHash.View(after)), source, input, mayChangeHistory: true)
            : null;
    }

    private static bool Commits(CoreNode before, CoreNode after) =>
        after.SeenLeadingTerm == after.Core!.Term && after.Core.CommitIndex > before.Core!.CommitIndex;

    private Observation Intern(ulong key, ClosureNode source, Input input, bool mayChangeHistory)
    {
        if (!_known.TryGetValue(key, out Observation? observation))
        {
            _known[key] = observation = new Observation(_known.Count, source, input, mayChangeHistory);
        }

        return observation;
    }
}
