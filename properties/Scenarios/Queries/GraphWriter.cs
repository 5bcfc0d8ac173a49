using SimGraph.Properties.Storage.Graph;
using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Queries;

/// <summary>Writes a random graph and keeps changing it.</summary>
internal sealed class GraphWriter(QueryMachine machine)
{
    public static readonly string[] Names = ["a", "b", "name", "\u00E9"];

    /// <summary>The property that holds a node's vector.</summary>
    public const string VectorKey = "vector";

    public const int Dimensions = 4;

    private const int ChoicesPerCommand = 24;
    private static readonly TimeSpan FlushInterval = TimeSpan.FromMilliseconds(300);
    private readonly GraphState _model = new();
    private readonly Random _random = machine.Platform.Random.Get("writer");

    /// <summary>Writes the initial graph.</summary>
    public async Task BeginAsync(CancellationToken cancellation)
    {
        machine.Remember(0, new GraphPicture([], []));
        var nodes = new GraphOperation[machine.Plan.Nodes];
        for (int i = 0; i < nodes.Length; i++)
        {
            nodes[i] = new CreateNode(
                _random.Next(4) == 0 ? LabelSet.Empty : LabelSet.Of(Name(), Name()), PropertyMap.Of((VectorKey, Vector()), Property()));
        }

        await ApplyAsync(new GraphCommand(nodes), cancellation);
        if (machine.Plan.Edges > 0)
        {
            IReadOnlyList<GraphNode> existing = _model.ListNodes();
            var edges = new GraphOperation[machine.Plan.Edges];
            for (int i = 0; i < edges.Length; i++)
            {
                // Few sources, so that some nodes have pages of neighbours and others are far away.
                ElementId from = existing[_random.Next(1 + _random.Next(existing.Count))].Id;
                edges[i] = new CreateEdge(from, existing[_random.Next(existing.Count)].Id, Name(), PropertyMap.Of(Property()));
            }

            await ApplyAsync(new GraphCommand(edges), cancellation);
        }

        for (int i = _random.Next(4); i > 0; i--)
        {
            await ApplyAsync(new GraphCommand(new DefineIndex((ElementKind)(1 + _random.Next(2)), Name())), cancellation);
        }
    }

    public async Task RunAsync(CancellationToken cancellation)
    {
        var steps = new SteppedWriter(machine, _model, _random, ApplyAsync);
        TimeSpan flushed = machine.Platform.Clock.Elapsed();
        while (!machine.IsEnding)
        {
            await machine.Platform.Clock.DelayAsync(QueryMachine.Below(_random, machine.Plan.WriteInterval), cancellation);
            try
            {
                await (_random.Next(8) switch
                {
                    0 => steps.BuildIndexAsync(cancellation),
                    1 when _model.NodeCount > 0 => steps.DeleteNodeAsync(cancellation),
                    2 => ApplyAsync(new UpsertMaker(_random).Make(_model), cancellation),
                    _ => ApplyAsync(MakeCommand(), cancellation),
                });
                if (machine.Platform.Clock.Elapsed() - flushed > FlushInterval)
                {
                    flushed = machine.Platform.Clock.Elapsed();
                    await machine.Graph.Tree.FlushAsync(cancellation);
                }
            }
            catch (Exception exception) when (machine.IsDiskFailure(exception) || exception is LsmStalledException)
            {
                // The model is now ahead of the store, so stop writing. Queries continue on the stored state.
                return;
            }
        }
    }

    private GraphCommand MakeCommand()
    {
        int[] numbers = new int[ChoicesPerCommand];
        for (int i = 0; i < numbers.Length; i++)
        {
            numbers[i] = _random.Next(1 << 20);
        }

        ElementId[] nodes = [.. _model.ListNodes().Select(static node => node.Id)];
        GraphCommand command = new CommandMaker(numbers, nodes, [.. _model.ListEdges().Select(static edge => edge.Id)]).Make();
        if (nodes.Length > 0 && command.Operations is not [BuildIndex])
        {
            command = new GraphCommand([.. command.Operations, ChangeVector(nodes[_random.Next(nodes.Length)])]);
        }

        return command;
    }

    // Update the model first: readers can see the command as soon as the tree has it.
    private async Task<GraphOutcome> ApplyAsync(GraphCommand command, CancellationToken cancellation)
    {
        machine.World.Count("query.writes");
        ulong index = machine.Graph.Applied + 1;
        GraphOutcome expected = _model.Apply(command, index);
        machine.Remember(index, new GraphPicture(_model.ListNodes(), _model.ListEdges()));
        GraphOutcome outcome = await machine.Graph.ApplyAsync(command, cancellation);
        machine.Check(expected.Equals(outcome), "outcome", $"command {index}, {command}: the store gave {outcome}, the model {expected}");
        machine.Feeds.Publish(index, command, outcome);
        if (outcome.Results.Any(static result => result.Kind == OperationResultKind.Updated))
        {
            machine.Reached("query.upsert-updated");
        }

        return outcome;
    }

    private GraphOperation ChangeVector(ElementId node) => _random.Next(8) switch
    {
        0 => new RemoveNodeProperty(node, VectorKey),
        1 => new SetNodeProperty(node, VectorKey, PropertyValue.From("no vector")),
        2 or 3 when _model.ListNodes().First(one => one.Id == node).Properties.TryGet(VectorKey, out PropertyValue old) =>
            new CompareAndSetNodeProperty(node, VectorKey, old, Vector()),
        _ => new SetNodeProperty(node, VectorKey, Vector()),
    };

    private (string Key, PropertyValue Value) Property() => (Name(), _random.Next(30) switch
    {
        // A few values of the kinds that sort before and after numbers.
        0 => PropertyValue.From("text"),
        1 => PropertyValue.From(true),
        _ => MixedNumbers.Draw(_random.Next),
    });

    private PropertyValue Vector() => PropertyValue.FromVector(DrawVector(_random));

    /// <summary>Draws a random node vector.</summary>
    public static float[] DrawVector(Random random)
    {
        float[] vector = new float[Dimensions];
        for (int i = 0; i < vector.Length; i++)
        {
            vector[i] = random.NextSingle();
        }

        // Some vectors are equal, which is a special case for the index.
        if (vector[0] < 0.1f)
        {
            Array.Fill(vector, 0.5f);
        }

        return vector;
    }

    private string Name() => Names[_random.Next(Names.Length)];
}
