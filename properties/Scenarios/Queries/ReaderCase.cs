using SimGraph.Properties.Queries.Searches;
using SimGraph.Query;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Queries;

/// <summary>One random pipeline over one state of the graph, with its expected results.</summary>
internal sealed class ReaderCase
{
    private const int StagesMax = 3;
    private static readonly TimeSpan StubbornTime = TimeSpan.FromMilliseconds(20);
    private static readonly ElementId Absent = new(77);
    private readonly QueryMachine _machine;
    private readonly Random _random;
    private readonly QueryOptions _options;
    private bool _lingers;
    private int _running;

    public ReaderCase(QueryMachine machine, Random random, TaskScope scope, GraphView view)
    {
        _machine = machine;
        _random = random;
        Pool = machine.Pools.Pool;
        _lingers = random.Next(10) == 0;
        GraphPicture picture = machine.PictureAt(view.Index);
        _options = machine.Plan.DrawOptions(random);
        var queries = new GraphQueries(scope, _options);
        (Stream, Expected) = random.Next(6) switch
        {
            0 => (queries.Nodes(view).Map(GraphPicture.Describe), picture.DescribeNodes(null)),
            1 => WithLabel(queries, view, picture, GraphWriter.Names[random.Next(GraphWriter.Names.Length)]),
            2 or 3 => Search(queries, view, picture),
            _ => Traversal(queries, view, picture),
        };
        for (int i = random.Next(1 + StagesMax); i > 0; i--)
        {
            AddStage();
        }
    }

    /// <summary>The last stage.</summary>
    public ResultStream<string> Stream { get; private set; }

    /// <summary>The expected results.</summary>
    public List<string> Expected { get; private set; }

    /// <summary>The pool that the pipeline uses, if it needs one.</summary>
    public WorkerPool Pool { get; }

    public bool UsesPool { get; private set; }

    /// <summary>True if the traversal starts at a node that does not exist.</summary>
    public bool StartsNowhere { get; private set; }

    /// <summary>True if the search adds up a value that is not a number.</summary>
    public bool HasInvalidSum { get; private set; }

    /// <summary>True if the query may fail at one of its limits. The model does not know what a search costs.</summary>
    public bool MayExceedLimit { get; private set; }

    /// <summary>True if the query must fail at one of its limits before it ends.</summary>
    public bool ExceedsLimit { get; private set; }

    /// <summary>Stages, the source included.</summary>
    public int Stages { get; private set; } = 2;

    private bool HasEnded { get; set; }

    /// <summary>Called after the stream is disposed: no stage may be running or start afterwards.</summary>
    public void End()
    {
        _machine.Check(_running == 0, "stage-outlived-disposal", $"{_running} calls of a parallel stage run after its disposal");
        HasEnded = true;
    }

    private static (ResultStream<string> Stream, List<string> Expected) WithLabel(
        GraphQueries queries, GraphView view, GraphPicture picture, string label) =>
        (queries.NodesWithLabel(view, label).Map(GraphPicture.Describe), picture.DescribeNodes(label));

    private (ResultStream<string> Stream, List<string> Expected) Search(GraphQueries queries, GraphView view, GraphPicture picture)
    {
        _machine.World.Count("query.searches");
        MayExceedLimit = _options.ReadMax < new QueryOptions().ReadMax;
        GraphSearch search = new SearchMaker(_random.Next, picture.Nodes, picture.Edges).Make();
        var model = new SearchModel(picture.Nodes, picture.Edges);
        HasInvalidSum = model.HasInvalidSum(search);
        return (queries.Search(view, search).Map(SearchModel.Describe), model.Answer(search));
    }

    private (ResultStream<string> Stream, List<string> Expected) Traversal(GraphQueries queries, GraphView view, GraphPicture picture)
    {
        ElementId start = picture.Nodes.Count > 0 && _random.Next(20) > 0 ? picture.Nodes[_random.Next(picture.Nodes.Count)].Id : Absent;
        StartsNowhere = !picture.Has(start);
        var traversal = new TraversalOptions(
            _random.Next(6),
            (EdgeDirection)(1 + _random.Next(3)),
            _random.Next(3) == 0 ? GraphWriter.Names[_random.Next(GraphWriter.Names.Length)] : null);
        UsesPool = _random.Next(2) == 0;
        List<string> visits = picture.DescribeTraversal(start, traversal);
        MayExceedLimit = ExceedsLimit = visits.Count > _options.VisitedMax;
        return (queries.Traverse(view, start, traversal, UsesPool ? Pool : null).Map(GraphPicture.Describe), visits);
    }

    private void AddStage()
    {
        Stages++;
        switch (_random.Next(4))
        {
            case 0:
                Stream = Stream.Filter(Keeps);
                Expected = [.. Expected.Where(Keeps)];
                break;
            case 1:
                int size = 1 + _random.Next(4);
                Stream = Stream.Batch(size).Map(batch => string.Join('|', batch));
                Expected = [.. Expected.Chunk(size).Select(batch => string.Join('|', batch))];
                Stages++;
                break;
            case 2:
                Stream = Stream.Map(text => text + "'");
                Expected = [.. Expected.Select(text => text + "'")];
                break;
            default:
                UsesPool = true;
                Stages++;
                Stream = Stream.MapParallel(Pool, 1 + _random.Next(4), MarkAsync);
                Expected = [.. Expected.Select(text => text + "*")];
                break;
        }
    }

    private static bool Keeps(string text) => text[^1] % 3 != 0;

    private async Task<string> MarkAsync(string text, CancellationToken cancellation)
    {
        _machine.Check(!HasEnded, "stage-ran-after-disposal", "a parallel stage called its function after its disposal had returned");
        _running++;
        try
        {
            if (_lingers)
            {
                _lingers = false;
                await _machine.LingerAsync(cancellation);
            }
            else if (_random.Next(20) == 0)
            {
                // Ignores cancellation, so the disposal has to wait.
                await _machine.Platform.Clock.DelayAsync(StubbornTime, Uninterrupted.Token);
            }
            else
            {
                await _machine.PauseAsync(_random, cancellation);
            }
        }
        finally
        {
            _running--;
        }

        return text + "*";
    }
}
