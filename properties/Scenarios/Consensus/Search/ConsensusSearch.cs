using SimGraph.Runtime;
using SimGraph.Simulation.States;

namespace SimGraph.Properties.Consensus.Search;

/// <summary>Visits every state of a small cluster of consensus cores: move by move or, with changes of the membership, by rounds.</summary>
internal static class ConsensusSearch
{
    public static ConsensusResult Run(SearchBounds bounds, StateSearchOptions options, CancellationToken cancellation) => bounds.Changes > 0
        ? Run(script => new RoundSpace(bounds, script), options with { IsDepthFirst = true }, cancellation)
        : Run(script => new MoveSpace(bounds, script), options, cancellation);

    private static ConsensusResult Run<TState, TStep>(
        Func<List<string>?, IStateSpace<TState, TStep>> createSpace, StateSearchOptions options, CancellationToken cancellation)
    {
        var search = new StateSearch<TState, TStep>(createSpace(null), options);
        StateSearchResult found = search.Run(cancellation);
        var result = new ConsensusResult(found.States, found.Depth, found.End == SearchEnd.Complete, found.HasReachedGoal);
        if (found.Failure is null)
        {
            return result;
        }

        List<string> script = [];
        IStateSpace<TState, TStep> space = createSpace(script);
        try
        {
            _ = search.CurrentSteps().Aggregate(space.Initial(), space.Next);
        }
        catch (Exception failure) when (failure is ProtocolViolationException or InvariantViolationException)
        {
            // The script ends with the command that shows the violation.
            return result with { Violation = failure.Message, Script = script };
        }

        throw new InvalidOperationException("the search has failed outside its steps", found.Failure);
    }
}
