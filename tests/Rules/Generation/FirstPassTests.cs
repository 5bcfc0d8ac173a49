using SimGraph.Rules.Calls;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.Generation;
using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Search;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Tests.Rules.HttpFiles;
using SimGraph.Tests.Rules.Search;
using Xunit;

namespace SimGraph.Tests.Rules.Generation;

/// <summary>Searches an application whose names say nothing. Only its calls tell the account, the sale and the query apart.</summary>
public sealed class FirstPassTests
{
    private readonly List<string> _events = [];
    private bool _closesAfterTrials;

    [Fact]
    public void A_writer_is_tried_when_it_is_reached_and_accounts_before_any_query_is_sent()
    {
        GeneratedRequests found = Search(faulty: []);

        Assert.Equal(
            ["send /a", "send /bb", "send /ccc", "try /ccc", "send /dddd", "try /dddd", "try /a", "try /bb", "send /e", "try /e"],
            _events.Distinct());
        Assert.False(found.IsPaused);
        Assert.All(found.Observed, static file => Assert.NotEmpty(Assert.Single(file.FirstPasses).Report.Trials));
    }

    [Fact]
    public void Only_the_first_suspected_error_pauses_the_search_and_the_next_run_skips_that_pass()
    {
        GeneratedRequests paused = Search(faulty: ["POST /ccc"]);
        Assert.Equal((true, "try /ccc"), (paused.IsPaused, _events[^1]));

        _events.Clear();
        GeneratedRequests whole = Search(faulty: ["POST /ccc", "POST /dddd"], paused);

        Assert.Equal((false, 5), (whole.IsPaused, whole.Reached.Count));
        Assert.DoesNotContain("try /ccc", _events);
    }

    [Fact]
    public void A_route_that_trials_have_closed_is_reached_on_a_new_host()
    {
        _closesAfterTrials = true;
        GeneratedRequests first = Search(faulty: []);
        Assert.Equal((true, 4), (first.IsPaused, first.Reached.Count));
        Assert.True(_events.IndexOf("try /bb") < _events.IndexOf("send /e"), "an account waits for further efforts for a refused route");

        _events.Clear();
        Assert.Equal(5, Search(faulty: [], first).Reached.Count);
    }

    /// <summary>Returns a search in which no request gets a first pass.</summary>
    internal static RouteSearch WithoutTrials(IEnumerable<RouteShape> shapes, SequenceRunner runner) =>
        new(shapes, [], runner, new FirstPasses(runner, new(), static (_, _) => null) { RunsTrials = false });

    private GeneratedRequests Search(string[] faulty, GeneratedRequests? earlier = null)
    {
        RouteInput password = new() { Name = "password", Place = InputPlace.Form, Kind = InputKind.Text };
        RouteShape[] shapes =
        [
            new("POST", "/a", "/a") { Inputs = [password] }, new("POST", "/bb", "/bb"), new("POST", "/ccc", "/ccc"),
            new("POST", "/dddd", "/dddd"), new("GET", "/e", "/e"),
        ];
        var runner = new SequenceRunner(new ScriptedApplication(Handle), environment: null);
        earlier ??= new();
        var passes = new FirstPasses(runner, new(), Screen) { Screened = [.. earlier.Screened], Pauses = earlier.Pauses };
        var search = new RouteSearch(shapes, [], runner, passes);
        search.Run([]);
        return search.Result();

        Screening Screen(HttpMessage request, ScreenJob job)
        {
            _events.Add($"try {request.Path}");
            var screening = new Screening(job, new FakeApplication(job.Plan, faulty));
            screening.Execute();
            return screening;
        }
    }

    private Exchange Handle(HttpMessage request)
    {
        _events.Add($"send {request.Path}");
        if (_closesAfterTrials && request.Path == "/dddd" && _events.Contains("try /ccc"))
        {
            return ScriptedApplication.Answer(request, 503, string.Empty);
        }

        string[] statements = request.Path switch
        {
            "/a" => ["SELECT id FROM t1", "INSERT INTO t1 (id) VALUES (?)"],
            "/bb" => ["SELECT id FROM t1", "UPDATE t1 SET id = ?"],
            "/ccc" => ["SELECT id FROM t1", "SELECT id FROM t2", "UPDATE t2 SET id = ?"],
            "/dddd" => ["INSERT INTO t3 (id) VALUES (?)"],
            _ => ["SELECT id FROM t2"],
        };
        ObservedCall[] calls = Array.ConvertAll(statements, static sql =>
            new ObservedCall(sql, sql) { Writes = sql[0] != 'S', Stack = [new("Handle", "Shop.cs", 1)] });
        var route = Route.OfHttp(request.Method, request.Path);
        return ScriptedApplication.Answer(request, 200, string.Empty) with
        {
            Route = route,
            Calls = calls,
            Rows = request.Method == "POST" ? [new RowChange("t", "1")] : [],
            Observed = new ObservedRequest(0, route) { Status = 200, Calls = calls, Message = new(request.Method, "http://a/", [], "") },
        };
    }
}
