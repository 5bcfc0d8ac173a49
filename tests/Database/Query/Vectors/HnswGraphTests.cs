using System.Buffers.Binary;
using System.IO.Hashing;
using FsCheck.Xunit;
using SimGraph.Query;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Query.Vectors;

public sealed class HnswGraphTests
{
    private const int Wanted = 10;
    private static readonly CancellationToken None = CancellationToken.None;

    [Theory, Slow]
    [InlineData(VectorDistance.Cosine)]
    [InlineData(VectorDistance.Euclidean)]
    [InlineData(VectorDistance.DotProduct)]
    public void Recall_stays_high_after_many_replacements_and_removals(VectorDistance distance)
    {
        var random = new Random(1);
        HnswGraph graph = Graph(new VectorIndexOptions { Dimensions = 16, Distance = distance });
        var model = new SortedDictionary<ulong, float[]>();
        for (ulong node = 1; node <= 2000; node++)
        {
            Set(graph, model, node, Vector(random, 16));
        }

        Assert.InRange(Recall(graph, model, distance, random), 0.97, 1);
        for (ulong node = 1; node <= 1000; node++)
        {
            if (node % 2 == 0)
            {
                Set(graph, model, node, Vector(random, 16));
            }
            else
            {
                graph.Remove(new ElementId(node));
                model.Remove(node);
            }
        }

        Assert.Equal(1500, graph.Count);
        Assert.InRange(Recall(graph, model, distance, random), 0.97, 1);
    }

    // With few candidates and links, the results depend on every choice the algorithm makes. The hash must be equal on all machines.
    [Fact]
    public void The_same_calls_give_the_same_answers_on_every_machine()
    {
        var random = new Random(2);
        HnswGraph graph = Graph(new VectorIndexOptions { Dimensions = 7, Links = 3, EfConstruction = 5, Seed = 4 });
        for (int i = 0; i < 1500; i++)
        {
            graph.Set(new ElementId((ulong)random.Next(1000)), Vector(random, 7));
            graph.Remove(new ElementId((ulong)random.Next(1000)));
        }

        var hash = new XxHash3();
        byte[] bytes = new byte[2 * sizeof(ulong)];
        for (int i = 0; i < 100; i++)
        {
            foreach (NearNode near in graph.Search(Vector(random, 7), 5, 5, None))
            {
                BinaryPrimitives.WriteUInt64LittleEndian(bytes, near.Node.Value);
                BinaryPrimitives.WriteDoubleLittleEndian(bytes.AsSpan(sizeof(ulong)), near.Distance);
                hash.Append(bytes);
            }
        }

        Assert.Equal(5_862_588_819_415_507_622ul, hash.GetCurrentHashAsUInt64());
    }

    // Each step is two bytes: the node, and which of nine vectors it gets (9 or more removes it). Integer components keep the distances
    // exact.
    [Property(MaxTest = 300)]
    public void Results_are_correct_after_any_sequence_of_sets_and_removals(byte[] script)
    {
        HnswGraph graph = Graph(
            new VectorIndexOptions { Dimensions = 2, Distance = VectorDistance.Euclidean, Links = 2, EfConstruction = 2 });
        var model = new SortedDictionary<ulong, float[]>();
        foreach (byte[] step in script.Chunk(2))
        {
            ulong node = (ulong)(step[0] % 20);
            int place = step[^1] % 12;
            if (place < 9)
            {
                Set(graph, model, node, [place % 3, place / 3]);
            }
            else
            {
                graph.Remove(new ElementId(node));
                model.Remove(node);
            }
        }

        float[] target = [0, 1];
        List<NearNode> all = Nearest(model, VectorDistance.Euclidean, target);
        Assert.Equal(all, graph.SearchAll(target, 20, None));
        Assert.Equal(all.Take(3), graph.SearchAll(target, 3, None));
        List<NearNode> found = graph.Search(target, 3, 3, None);
        Assert.Equal(Math.Min(3, all.Count), found.Count);
        Assert.Equal(all.Where(found.Contains), found);
    }

    [Fact]
    public void Nodes_with_equal_vectors_are_found_in_id_order_and_do_not_hide_other_nodes()
    {
        HnswGraph graph = Graph(
            new VectorIndexOptions { Dimensions = 1, Distance = VectorDistance.Euclidean, Links = 2, EfConstruction = 4 });
        for (ulong node = 300; node > 0; node--)
        {
            graph.Set(new ElementId(node), [node % 3]);
        }

        Assert.Equal([3ul, 6, 9, 12], graph.Search([-1], 4, 4, None).Select(static near => near.Node.Value));
        Assert.Equal([2ul, 5, 8, 11], graph.Search([7], 4, 4, None).Select(static near => near.Node.Value));
    }

    [Fact, Slow]
    public void A_graph_is_worn_after_most_of_it_is_replaced()
    {
        HnswGraph graph = Graph(
            new VectorIndexOptions { Dimensions = 1, Distance = VectorDistance.Euclidean, Links = 2, EfConstruction = 2 });
        for (int i = 0; i <= 1000; i++)
        {
            graph.Set(new ElementId(1), [i]);
        }

        Assert.False(graph.IsWorn);
        graph.Set(new ElementId(1), [0]);
        Assert.False(graph.IsWorn);
        graph.Set(new ElementId(1), [-1]);
        Assert.True(graph.IsWorn);
        Assert.Equal([new NearNode(new ElementId(1), 6)], graph.Search([5], 1, 1, None));
    }

    private static HnswGraph Graph(VectorIndexOptions options) => new(options, new VectorMeasure(options.Distance, options.Dimensions));

    private static void Set(HnswGraph graph, SortedDictionary<ulong, float[]> model, ulong node, float[] vector)
    {
        graph.Set(new ElementId(node), vector);
        model[node] = vector;
    }

    private static double Recall(HnswGraph graph, SortedDictionary<ulong, float[]> model, VectorDistance distance, Random random)
    {
        const int Searches = 100;
        int found = 0;
        for (int i = 0; i < Searches; i++)
        {
            float[] target = Vector(random, 16);
            HashSet<ElementId> nearest = [.. Nearest(model, distance, target).Take(Wanted).Select(static near => near.Node)];
            found += graph.Search(target, Wanted, 64, None).Count(near => nearest.Contains(near.Node));
        }

        return (double)found / (Searches * Wanted);
    }

    private static List<NearNode> Nearest(SortedDictionary<ulong, float[]> model, VectorDistance distance, float[] target) =>
    [
        .. model
            .Select(entry => new NearNode(new ElementId(entry.Key), PlainDistance.Between(distance, target, entry.Value)))
            .OrderBy(static near => near.Distance)
            .ThenBy(static near => near.Node),
    ];

    private static float[] Vector(Random random, int dimensions) =>
        [.. Enumerable.Range(0, dimensions).Select(_ => (2 * random.NextSingle()) - 1)];
}
