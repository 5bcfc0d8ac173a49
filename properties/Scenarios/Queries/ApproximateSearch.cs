using SimGraph.Query;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Queries;

/// <summary>
/// Searches with a vector index that is behind the searched state, or ahead of it. An index takes no virtual time for a change, so it gets
/// a feed of its own, which publishes the changes just before each search. The limit covers all nodes, so none may be missing.
/// </summary>
internal sealed class ApproximateSearch(QueryMachine machine, Random random)
{
    private const int Searches = 4;
    private const int WritesBetweenMax = 12;
    private const int Limit = 4096;

    public async Task RunAsync(TaskScope scope, CancellationToken cancellation)
    {
        await using var feed = new ChangeFeed(
            machine.Platform, scope, machine.Feeds.Last, new ChangeFeedOptions { QueueMax = machine.Plan.FeedQueue });
        var queries = new GraphQueries(scope, new QueryOptions(), feed);
        for (int i = 0; i < Searches; i++)
        {
            using var earlier = new GraphView(machine.Graph.Store);
            TimeSpan pause = QueryMachine.Below(random, machine.Plan.WriteInterval * WritesBetweenMax);
            await machine.Platform.Clock.DelayAsync(pause, cancellation);
            using var current = new GraphView(machine.Graph.Store);
            GraphView view = random.Next(3) == 0 ? earlier : current;
            if (machine.Feeds.TryPublishAgain(feed, view.Index))
            {
                await SearchAsync(queries, view, cancellation);
            }
        }
    }

    private async Task SearchAsync(GraphQueries queries, GraphView view, CancellationToken cancellation)
    {
        float[] target = GraphWriter.DrawVector(random);
        var search = new GraphSearch(new ElementFilter(ElementKind.Node))
        {
            Nearest = new VectorTarget(GraphWriter.VectorKey, [.. target], VectorDistance.Euclidean) { IsApproximate = true },
            Limit = Limit,
        };
        await using ResultStream<SearchResult> results = queries.Search(view, search);
        ElementId[] found = [.. (await results.CollectAsync(Limit, cancellation)).Select(static result => result.Node!.Id)];
        ElementId[] missing = [.. machine.PictureAt(view.Index).MeasureVectors(target, VectorDistance.Euclidean).Keys.Except(found)];
        machine.World.Count("query.approximate-searches");
        machine.Check(missing.Length == 0, "nearest-stale", $"a search of state {view.Index} lacks {string.Join(", ", missing)}");
    }
}
