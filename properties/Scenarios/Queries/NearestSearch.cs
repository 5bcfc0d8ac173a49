using SimGraph.Query;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Queries;

/// <summary>Builds an index of the nodes' vectors, keeps it up to date with the changes, and compares its results with the model.</summary>
internal sealed class NearestSearch(QueryMachine machine, Random random)
{
    private const int CountMax = 4;
    private const int EfSearch = 3 * CountMax;
    private const int SearchesPerState = 24;
    private const int SlowWrites = 4;
    private const double Rounding = 1e-12;
    private readonly VectorIndexOptions _options = new()
    {
        Dimensions = GraphWriter.Dimensions,
        Distance = (VectorDistance)random.Next(3),
        Links = random.Next(4, 7),
        EfConstruction = random.Next(16, 24),
        Seed = random.Next(4),
    };
    private readonly Queue<ChangeNotice> _notices = [];
    private readonly bool _isSlow = random.Next(4) == 0;

    public async Task RunAsync(string name, CancellationToken cancellation)
    {
        ChangeFeed feed = machine.Feeds.Feed;
        if (machine.Feeds.WasStopped(feed))
        {
            return;
        }

        // Subscribe before opening the view, so that no change falls between them.
        await using Subscription subscription = feed.Subscribe($"{name}-vectors", TakeAsync);
        using var view = new GraphView(machine.Graph.Store);
        VectorIndex index = await VectorIndex.BuildAsync(view, GraphWriter.VectorKey, _options, cancellation);
        machine.Check(index.Index == view.Index, "nearest-elsewhere", $"the index of state {view.Index} reports state {index.Index}");
        Search(index, cancellation);
        TimeSpan pauseMax = machine.Plan.WriteInterval * (_isSlow ? 4 * SlowWrites : 2);
        for (int i = random.Next(4); i > 0; i--)
        {
            await machine.Platform.Clock.DelayAsync(pauseMax * random.NextDouble(), cancellation);
            while (_notices.TryDequeue(out ChangeNotice? notice))
            {
                if (!index.TryApply(notice))
                {
                    machine.Check(notice.IsMissed, "nearest-refused-change", $"the index of state {index.Index} refused {notice}");
                    return;
                }

                machine.Reached("query.nearest-after-changes");
            }

            Search(index, cancellation);
        }
    }

    private async Task TakeAsync(ChangeNotice notice, CancellationToken cancellation)
    {
        _notices.Enqueue(notice);
        if (_isSlow)
        {
            // Changes queue up meanwhile, and some are missed.
            await machine.Platform.Clock.DelayAsync(SlowWrites * machine.Plan.WriteInterval, cancellation);
        }
    }

    private void Search(VectorIndex index, CancellationToken cancellation)
    {
        for (int i = 0; i < SearchesPerState; i++)
        {
            float[] target = GraphWriter.DrawVector(random);
            int count = 1 + (i % 2 * random.Next(1, CountMax));
            NearestAnswer answer = index.Search(target, count, EfSearch, cancellation);
            Dictionary<ElementId, double> distances = machine.PictureAt(answer.Index).MeasureVectors(target, _options.Distance);
            Judge(answer, count, distances);
            double[] nearest = [.. distances.Values.Order().Take(count)];
            int found = answer.Nodes.Count(near => near.Distance <= nearest[^1] + Rounding);
            if (distances.Count > EfSearch)
            {
                machine.Reached("query.nearest-among-many");
                (count == 1 ? machine.RecallOfOne : machine.Recall).Add(count, found);
            }
            else
            {
                machine.Check(found == nearest.Length, "recall", $"a full scan found {found} of the {nearest.Length} nearest nodes");
            }
        }
    }

    private void Judge(NearestAnswer answer, int count, Dictionary<ElementId, double> distances)
    {
        machine.Check(
            answer.Nodes.Count == Math.Min(count, distances.Count), "nearest-count",
            $"{answer.Nodes.Count} nodes were found, {count} wanted, and {distances.Count} exist");
        NearNode before = new(default, double.NegativeInfinity);
        foreach (NearNode near in answer.Nodes)
        {
            machine.Check(
                distances.TryGetValue(near.Node, out double distance) && Math.Abs(distance - near.Distance) <= Rounding,
                "nearest-wrong-distance",
                $"at {answer.Index} node {near.Node} was found at {near.Distance}, but the model has it at {distance}");
            machine.Check(
                near.Distance > before.Distance || (near.Distance == before.Distance && near.Node > before.Node), "nearest-order",
                $"{near} came after {before}");
            before = near;
        }
    }
}
