using System.Text.Json;
using SimGraph.Http.Search;
using SimGraph.Properties.Storage.Graph;
using SimGraph.Query;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Query.Vectors;

public sealed class ApproximateSearchTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void The_index_is_built_on_demand_follows_changes_and_is_rebuilt_after_a_gap_or_an_eviction() =>
        Assert.Null(Worlds.Run(1, async (_, platform) =>
        {
            await using var storage = new TaskScope(platform.Tasks, "store");
            LoggedGraph graph = await LoggedGraph.OpenAsync(platform, storage, new GraphPlan(new LsmOptions(), 1 << 20, []), None);
            await graph.ApplyAsync(new GraphCommand([.. Enumerable.Range(1, 200).Select(NodeAt)]), None);
            await using var feed = new ChangeFeed(platform, storage, graph.Applied, new ChangeFeedOptions());
            await using var scope = new TaskScope(platform.Tasks, "queries");
            var queries = new GraphQueries(scope, new QueryOptions(), feed);

            async Task<(string Step, double? Distance)> SearchAsync(string key = "v")
            {
                // Virtual time passes only when the background work is done.
                await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), None);
                using var view = new GraphView(graph.Store);
                string step = (await queries.ExplainAsync(view, Nearest(key), None))[0].Name;
                return (step, (await queries.Search(view, Nearest(key)).CollectAsync(10, None)).SingleOrDefault()?.Distance);
            }

            Assert.Equal(("scan", 100), await SearchAsync());
            Assert.Equal(("vector-index", 100), await SearchAsync());
            var nearer = new GraphCommand(NodeAt(290));
            feed.Applied(2, nearer, await graph.ApplyAsync(nearer, None));
            Assert.Equal(("vector-index", 10), await SearchAsync());
            await graph.ApplyAsync(new GraphCommand(NodeAt(299)), None);
            feed.Replaced(3);
            Assert.Equal(("scan", 1), await SearchAsync());
            Assert.Equal(("vector-index", 1), await SearchAsync());
            foreach (char other in "abcd")
            {
                Assert.Equal(("scan", null), await SearchAsync(other.ToString()));
            }

            Assert.Equal(("scan", 1), await SearchAsync());
            await scope.StopAsync();
            await graph.StopAsync();
        }).Violation);

    [Theory]
    [InlineData("new", 1, 100)]
    [InlineData("changed", 1, 100)]
    [InlineData("deleted", 250, 100)]
    [InlineData("missed", 1, 100)]
    public void A_search_sees_its_state_whether_the_index_is_behind_or_ahead(string change, double after, double before) =>
        Assert.Null(Worlds.Run(1, async (_, platform) =>
        {
            await using var storage = new TaskScope(platform.Tasks, "store");
            LoggedGraph graph = await LoggedGraph.OpenAsync(platform, storage, new GraphPlan(new LsmOptions(), 1 << 20, []), None);
            await graph.ApplyAsync(new GraphCommand([.. Enumerable.Range(1, 200).Select(NodeAt)]), None);
            await using var feed = new ChangeFeed(platform, storage, graph.Applied, new ChangeFeedOptions());
            await using var scope = new TaskScope(platform.Tasks, "queries");
            var vectors = new VectorIndexCache(scope, feed);
            VectorTarget target = Nearest("v").Nearest!;
            vectors.FindOrBuild(graph.Store, target);
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), None);
            using var earlier = new GraphView(graph.Store);
            GraphCommand command = change switch
            {
                "changed" => new(new SetNodeProperty(ElementId.Of(1, 0), "v", PropertyValue.FromVector([299]))),
                "deleted" => new([.. Enumerable.Range(50, 150).Select(static i => new DeleteNode(ElementId.Of(1, i)))]),
                _ => new([.. Enumerable.Range(0, 150).Select(static i => NodeAt(301 + (i / 2)))]),
            };
            GraphOutcome outcome = await graph.ApplyAsync(command, None);
            using var later = new GraphView(graph.Store);

            // The search chooses its candidates before the task of the index can run.
            (change == "missed" ? () => feed.Replaced(2) : (Action)(() => feed.Applied(2, command, outcome)))();
            Assert.Equal(after, await SearchAsync(later));
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), None);
            Assert.Equal(before, await SearchAsync(earlier));
            await scope.StopAsync();
            await graph.StopAsync();

            async Task<double> SearchAsync(GraphView view)
            {
                ElementId[]? candidates = vectors.FindOrBuild(graph.Store, target)?.FindCandidates([300], 100, view.Index, None);
                Assert.Equal(change == "missed", candidates is null);
                GraphSearch exact = Nearest("v") with
                {
                    Start = new ElementFilter(ElementKind.Node) { Ids = candidates is null ? null : [.. candidates] },
                    Nearest = target with { IsApproximate = false },
                };
                return (await new GraphQueries(scope, new QueryOptions()).Search(view, exact).CollectAsync(1, None))[0].Distance!.Value;
            }
        }).Violation);

    [Fact]
    public void A_change_during_the_build_reaches_the_index() => Assert.Null(Worlds.Run(1, async (_, platform) =>
    {
        // The build reads many small blocks from the disk, so it takes longer than the change.
        await using var storage = new TaskScope(platform.Tasks, "store");
        var plan = new GraphPlan(new LsmOptions { BlockBytes = 64 }, 1 << 20, []);
        LoggedGraph graph = await LoggedGraph.OpenAsync(platform, storage, plan, None);
        await graph.ApplyAsync(new GraphCommand([.. Enumerable.Range(1, 200).Select(NodeAt)]), None);
        await graph.Tree.FlushAsync(None);
        await using var feed = new ChangeFeed(platform, storage, graph.Applied, new ChangeFeedOptions());
        var live = new LiveVectorIndex(Nearest("v").Nearest!, new MemoryBudget(VectorIndexCache.DefaultBytesMax));
        Task running = live.RunAsync(graph.Store, feed, None);

        var added = new GraphCommand(NodeAt(290));
        feed.Applied(2, added, await graph.ApplyAsync(added, None));
        Assert.True(live.IsBuilding);
        await platform.Clock.DelayAsync(TimeSpan.FromSeconds(10), None);
        Assert.Equal(201, live.Index!.Count);
        live.Close();
        await running;
        await graph.StopAsync();
    }).Violation);

    [Fact]
    public void An_index_that_does_not_fit_is_dropped_and_returns_its_memory() => Assert.Null(Worlds.Run(1, async (_, platform) =>
    {
        await using var storage = new TaskScope(platform.Tasks, "store");
        LoggedGraph graph = await LoggedGraph.OpenAsync(platform, storage, new GraphPlan(new LsmOptions(), 1 << 20, []), None);
        await graph.ApplyAsync(new GraphCommand([.. Enumerable.Range(1, 200).Select(NodeAt)]), None);
        await using var feed = new ChangeFeed(platform, storage, graph.Applied, new ChangeFeedOptions());
        var budget = new MemoryBudget(100 * HnswGraph.LinkBytes);
        var live = new LiveVectorIndex(Nearest("v").Nearest!, budget);
        Task running = live.RunAsync(graph.Store, feed, None);

        await platform.Clock.DelayAsync(TimeSpan.FromSeconds(10), None);
        Assert.Equal((false, null, 0), (live.IsBuilding, live.Index, budget.Used));
        live.Close();
        await running;
        await graph.StopAsync();
    }).Violation);

    private static CreateNode NodeAt(int x) => new(LabelSet.Empty, PropertyMap.Of(("v", PropertyValue.FromVector([x]))));

    private static GraphSearch Nearest(string key)
    {
        using var json = JsonDocument.Parse(
            $$"""{"nodes":{},"nearest":{"property":"{{key}}","to":[300],"distance":"euclidean","approximate":true},"limit":1}""");
        return SearchJson.Read(json.RootElement).Search;
    }
}
