using System.Collections.Immutable;
using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Properties.Tracing;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Storage.Graph;

/// <summary>A store must hold the graph after some prefix of the commands, and that prefix includes all acknowledged ones.</summary>
/// <param name="Start">The graph before the commands.</param>
/// <param name="Index">The log index of that graph.</param>
/// <param name="Commands">The commands that were logged after it, in order.</param>
/// <param name="Certain">How many of them were acknowledged.</param>
internal sealed record GraphExpectation(GraphValue Start, ulong Index, ImmutableList<GraphCommand> Commands, int Certain)
    : IPendingWrites
{
    public static GraphExpectation Nothing(CommandLimits limits) => new(GraphValue.Empty with { Limits = limits }, 0, [], 0);

    public IEnumerable<string> Unacknowledged() => Commands.Skip(Certain).Select(GraphText.Of);

    /// <summary>The graph that a store at this log index must hold.</summary>
    /// <exception cref="StorageViolationException">A correct store cannot be at this index.</exception>
    public GraphState ModelAt(ulong index)
    {
        ulong certain = Index + (ulong)Certain;
        ulong last = Index + (ulong)Commands.Count;
        if (index < certain || index > last)
        {
            throw new StorageViolationException(
                index < certain ? "graph.acknowledged-lost" : "graph.impossible-position",
                $"the store is at log index {index}; entries up to {certain} were acknowledged, and the last one logged was {last}");
        }

        var model = new GraphState(Start);
        for (ulong at = Index; at < index; at++)
        {
            model.Apply(Commands[(int)(at - Index)], at + 1);
        }

        return model;
    }

    /// <summary>The graph that a recovery found. It must never be lost afterwards.</summary>
    public static GraphExpectation At(GraphState model, ulong index) => new(model.Value, index, [], 0);
}
