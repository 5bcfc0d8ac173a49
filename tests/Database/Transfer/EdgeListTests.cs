using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Transfer;

/// <summary>Tests vertex and edge lists in the LDBC Graphalytics format.</summary>
public sealed class EdgeListTests
{
    [Fact]
    public async Task A_breadth_first_search_of_an_imported_graph_finds_the_distances()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        await TransferFiles.ImportAsync(
            store,
            TransferFiles.Of("small.e", "# a comment\n10 20 0.5\n20 40 1\n10 30 2.5\r\n30\t40 1e-1\n40 10 1\n50 10 1\n", "LINK"),
            TransferFiles.Of("small.v", "10\n20\n30\n40\n50\n", "Vertex"));

        Dictionary<ElementId, long> numbers = await ReadNumbersAsync(store);
        ElementId start = numbers.Single(static node => node.Value == 10).Key;
        Dictionary<ElementId, int> distances = new() { [start] = 0 };
        Queue<ElementId> open = new([start]);
        while (open.TryDequeue(out ElementId node))
        {
            foreach (Neighbour next in ((NeighboursAnswer)await store.AskAsync(
                new Neighbours(node, EdgeDirection.Outgoing, "LINK"))).Neighbours)
            {
                if (distances.TryAdd(next.Node, distances[node] + 1))
                {
                    open.Enqueue(next.Node);
                }
            }
        }

        Assert.Equal(
            [(10, 0), (20, 1), (30, 1), (40, 2)], distances.Select(found => (numbers[found.Key], found.Value)).Order());
    }

    [Fact]
    public async Task A_third_number_is_a_weight()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        await TransferFiles.ImportAsync(
            store, TransferFiles.Of("a.v", "1\n-2\n"), TransferFiles.Of("a.e", "1 -2 0.5\n-2 1\n"));
        Assert.Equal(
            [
                """edge 2 0 1,"type":"edge","properties":{"weight":{"float64":0.5}}}""",
                """edge 3 1 0,"type":"edge","properties":{}}""",
            ],
            (await TransferFiles.ContentAsync(store))[^2..]);
    }

    private static async Task<Dictionary<ElementId, long>> ReadNumbersAsync(StoreUnderTest store)
    {
        Dictionary<ElementId, long> numbers = [];
        foreach (ElementId id in ((ElementsAnswer)await store.AskAsync(new FindByLabel("Vertex"))).Elements)
        {
            GraphNode node = ((NodeAnswer)await store.AskAsync(new GetNode(id))).Node!;
            Assert.True(node.Properties.TryGet("id", out PropertyValue number));
            numbers.Add(id, number.AsInt64());
        }

        return numbers;
    }
}
