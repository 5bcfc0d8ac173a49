using System.Text.RegularExpressions;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.Generation;
using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Rows;
using SimGraph.Tests.Rules.HttpFiles;
using Xunit;

namespace SimGraph.Tests.Rules.Generation;

/// <summary>
/// Searches an application in which <c>POST /things</c> creates a row, and <c>PUT /things/{id}</c> needs one. Each request needs a login,
/// and keys are never reused.
/// </summary>
public sealed class SearchOrderTests
{
    private static readonly string[] Tables = ["ants", "bees", "cats", "dogs", "elks", "foxes", "goats", "hens", "imps", "jays"];

    private readonly List<string> _sent = [];
    private readonly ScriptedApplication _application;
    private List<string> _rows = [];
    private int _lastKey = 100;
    private DateTimeOffset _expiry;

    public SearchOrderTests() => _application = new(Handle) { Resetting = () => _rows = [], Keeping = Keep };

    private TimeSpan TimeOfRequest { get; set; }

    private static RouteShape[] Writers => [.. Tables.SelectMany(static table => new[] { Create(table), Update(table) })];

    [Fact]
    public void A_login_is_not_repeated_for_each_route()
    {
        GeneratedRequests found = Search(Writers);

        Assert.Equal(found.Routes, found.Reached);
        Assert.InRange(_sent.Count(static one => one == "POST /login anna"), 1, Writers.Length / 2);
        _application.Reset();
        string file = found.Files.Single(static one => one.Name == "put-jays-id").Text;
        Assert.Equal([200, 200, 200], new HttpPlayer(_application, null).Play("a.http", file).Select(static one => one.Status));
    }

    [Fact]
    public void A_login_that_has_expired_is_repeated()
    {
        TimeOfRequest = TimeSpan.FromSeconds(10);

        GeneratedRequests found = Search(Writers);

        Assert.Equal(found.Routes, found.Reached);
    }

    [Fact]
    public void Every_writer_gets_a_request_before_a_query_does_or_a_refused_one_gets_a_long_turn()
    {
        RouteInput[] texts = [.. Tables.Select(static name => new RouteInput { Name = name, Place = InputPlace.Query })];
        Search([Create("never") with { Inputs = [.. texts] }, new("GET", "/a", "/a"), .. Writers]);

        string[] early = [.. _sent.Take(_sent.IndexOf("PUT /foxes/{id}"))];
        Assert.DoesNotContain("GET /a", early);
        Assert.Equal(SearchOrder.ShortTurn, early.Count(static one => one == "POST /never"));
        Assert.True(_sent.Count(static one => one == "POST /never") > SearchOrder.LongTurn);
    }

    [Fact]
    public void A_selected_route_gets_only_the_requests_that_it_needs()
    {
        Search(Writers, wanted: "PUT /dogs/{id}");

        Assert.Equal(["POST /login anna", "POST /dogs", "PUT /dogs/{id}"], _sent.Distinct());
    }

    [Fact]
    public void Only_a_row_that_no_route_creates_comes_from_the_model()
    {
        RouteInput owner = new() { Name = "Keeper", Kind = InputKind.Integer, References = "cats" };
        RouteShape[] model = [Entity("ants"), Entity("bees", owner), Entity("cats"), Entity("dogs")];

        GeneratedRequests found = Search([Update("ants"), Update("bees"), Create("x"), .. model]);

        Assert.Equal(found.Routes, found.Reached);
        Assert.Equal(
            ["POST /_simgraph/rows/cats", "POST /_simgraph/rows/bees"],
            _sent.Distinct().Where(static one => one.Contains(RouteShape.ModelRows, StringComparison.Ordinal)));
        Assert.DoesNotContain(found.Routes, static route => route.Pattern!.StartsWith(RouteShape.ModelRows, StringComparison.Ordinal));
    }

    [Fact]
    public void A_key_that_the_client_chooses_does_not_depend_on_the_sequence_of_another_table()
    {
        RouteInput key = new() { Name = "kindId", Place = InputPlace.Query, Kind = InputKind.Integer };

        GeneratedRequests found = Search([Create("ants"), Create("kinds") with { Inputs = [key] }]);

        Assert.Matches(@"/kinds\?kindId=\d{4}\s", found.Files.Single(static one => one.Name == "post-kinds").Text);
    }

    [Fact]
    public void A_route_that_has_had_no_login_in_time_is_not_said_to_refuse_it()
    {
        RouteShape[] shapes = [.. Tables.Select(Create), Create("x")];
        var runner = new SequenceRunner(_application, environment: null) { IsOutOfTime = static () => true };
        var search = new RouteSearch(shapes, [], runner, new FirstPasses(runner, new(), static (_, _) => null));

        search.Run([]);

        Assert.Contains("had no login", search.Result().Files[0].Refusal, StringComparison.Ordinal);
    }

    private static RouteShape Create(string table) => new("POST", $"/{table}", $"/{table}") { NeedsLogin = true };

    private static RouteShape Update(string table) => new("PUT", $"/{table}/{{id}}", $"/{table}/{{id}}")
    {
        NeedsLogin = true,
        Inputs = [new() { Name = "id", Place = InputPlace.Path, Kind = InputKind.Integer }],
    };

    private static RouteShape Entity(string table, params List<RouteInput> columns) =>
        new("POST", RouteShape.ModelRows + table, RouteShape.ModelRows + table)
        {
            Table = table,
            Inputs = [new() { Name = table, Kind = InputKind.Object, Children = columns }],
        };

    private Action Keep()
    {
        string[] kept = [.. _rows];
        return () => _rows = [.. kept];
    }

    private GeneratedRequests Search(RouteShape[] shapes, string wanted = "*")
    {
        RouteInput user = new() { Name = "userName", Place = InputPlace.Query, Kind = InputKind.Text };
        RouteInput password = new() { Name = "password", Place = InputPlace.Query, Kind = InputKind.Text };
        var runner = new SequenceRunner(_application, environment: null);
        var passes = new FirstPasses(runner, new() { IsWanted = route => RoutePattern.Matches(wanted, route) }, static (_, _) => null);
        var search = new RouteSearch([new("POST", "/login", "/login") { Inputs = [user, password] }, .. shapes], [], runner, passes);
        search.Run([]);
        return search.Result();
    }

    private Exchange Handle(HttpMessage request)
    {
        _application.Now += TimeOfRequest;
        string path = request.Path.Split('?')[0];
        var route = Route.OfHttp(request.Method, Regex.Replace(path, @"-?\d+", "{id}"));
        _sent.Add(path == "/login" ? $"{route} {Regex.Match(request.Path, "anna|bert")}" : $"{route}");
        Exchange exchange = path.Split('/')[1..] switch
        {
            ["login"] => LogIn(),
            ["_simgraph", _, "bees"] when !_rows.Contains($"cats {Regex.Match(request.Text, @"\d+")}") => Answer(400),
            ["_simgraph", _, var table] => Write(table, $"{++_lastKey}"),
            _ when !_rows.Contains("users 1") || _application.Now > _expiry => Answer(401),
            ["kinds"] when !Regex.IsMatch(request.Path, @"=\d{3}") =>
                Answer(500) with { Calls = [new("INSERT INTO kinds", string.Empty) { IsError = true, Writes = true }] },
            ["never"] or ["a"] => Answer(400),
            [var table] => Write(table == "x" ? "ants" : table, $"{++_lastKey}"),
            [var table, var id] when _rows.Contains($"{table} {id}") => Write("log", id),
            var other => Answer(404) with { Calls = [new($"SELECT id FROM {other[0]}", string.Empty) { HasNoRows = true }] },
        };
        return exchange with { Route = route };

        Exchange Answer(int status, params string[] headers) => ScriptedApplication.Answer(request, status, string.Empty, headers);

        Exchange LogIn()
        {
            _expiry = _application.Now.AddMinutes(2);
            ObservedCall[] calls = [.. Enumerable.Repeat(new ObservedCall("SELECT id FROM users", string.Empty), 20)];
            return Answer(200, "Set-Cookie:user=1") with { Rows = Write("users", "1").Rows, Calls = calls };
        }

        Exchange Write(string table, string key)
        {
            _rows.Add($"{table} {key}");
            RowChange row = new(table, key) { Kind = RowChangeKind.Inserted, KeyName = "id", Columns = [new("id", null, key)] };
            return Answer(200) with { Calls = [new($"INSERT INTO {table}", string.Empty)], Rows = [row] };
        }
    }
}
