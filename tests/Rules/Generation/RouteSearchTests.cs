using System.Text;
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

/// <summary>Searches a model of an application. Its keys are never reused, so only a reference can have the right one.</summary>
public sealed class RouteSearchTests
{
    private const string ApiKey = "k3y-of-the-user";

    private readonly List<string> _rows = [];
    private readonly ScriptedApplication _application;
    private int _lastKey = 100;
    private string _bodyOfWrites = string.Empty;

    public RouteSearchTests() => _application = new ScriptedApplication(Handle) { Resetting = _rows.Clear };

    [Fact]
    public void Refusals_and_rows_lead_to_a_sequence_that_replays()
    {
        GeneratedFile file = Search().Files.Single(static one => one.Name == "post-boxes-id-ship");

        _application.Reset();
        List<Exchange> sent = new HttpPlayer(_application, environment: null).Play("a.http", file.Text);

        Assert.Equal(
            ["POST /boxes 200", "POST /boxes/{id}/items 200", "POST /boxes/{id}/ship 200"],
            sent.Select(static one => $"{one.Route} {one.Status}"));
    }

    [Fact]
    public void A_row_of_the_wrong_kind_is_created_again_with_another_choice() => Assert.Contains(
        "\"sealed\": false", Search().Files.Single(static one => one.Name == "post-boxes-id-items").Text, StringComparison.Ordinal);

    [Fact]
    public void A_write_without_an_effect_and_a_refusal_are_not_reached() => Assert.Equal(
        ["POST /noop got 200, but changed no row or server", "GET /audit got 401", "GET /stats got 401"],
        from file in Search().Files where file.Refusal is not null select $"{file.Route} {file.Refusal}");

    [Fact]
    public void Other_statements_and_status_500_get_files_of_their_own() => Assert.Equal(
        ["post-boxes-id-items.2", "post-boxes-id-ship.500"],
        Search().Files.Select(static file => file.Name).Where(static name => name.Contains('.')).Order(StringComparer.Ordinal));

    [Fact]
    public void A_branch_that_only_lacks_a_statement_gets_a_file_of_its_own()
    {
        RouteShape[] shapes = [new("POST", "/list/open", "/list/open"), new("POST", "/list/milk", "/list/milk")];
        RouteSearch search = FirstPassTests.WithoutTrials(shapes, new SequenceRunner(_application, environment: null));
        search.Run([]);

        Assert.Contains(search.Result().Files, static file => file.Name == "post-list-milk.2");
    }

    [Theory]
    [InlineData("arrival", "departure")]
    [InlineData("departure", "arrival")]
    [InlineData("checkin", "checkout")]
    public void Two_dates_are_a_period_even_if_the_application_accepts_any(string start, string end)
    {
        static RouteInput Date(string name) => new() { Name = name, Place = InputPlace.Query, Kind = InputKind.Date };
        List<string> paths = [];
        var application = new ScriptedApplication(request =>
        {
            paths.Add(request.Path);
            return ScriptedApplication.Answer(request, 200, string.Empty) with { Route = Route.OfHttp("GET", "/stays") };
        });
        RouteShape[] shapes = [new("GET", "/stays", "/stays") { Inputs = [Date(start), Date(end), Date("dueDate")] }];
        FirstPassTests.WithoutTrials(shapes, new SequenceRunner(application, environment: null)).Run([]);

        DateOnly DateOf(string name) => DateOnly.ParseExact(Regex.Match(paths[0], $"{name}=([^&]*)").Groups[1].Value, "yyyy-MM-dd");
        Assert.Equal(DateOf(start).AddDays(2), DateOf(end));
    }

    [Fact]
    public void A_period_whose_end_comes_first_is_reached()
    {
        static RouteInput Date(string name) => new() { Name = name, Place = InputPlace.Query, Kind = InputKind.DateTime };
        var application = new ScriptedApplication(request =>
        {
            string DateOf(string name) => Regex.Match(request.Path, $"{name}=([^&]*)").Groups[1].Value;
            bool isInFuture = string.CompareOrdinal("2030-01-16", DateOf("arrival")) < 0;
            bool isValid = isInFuture && string.CompareOrdinal(DateOf("arrival"), DateOf("departure")) < 0;
            return ScriptedApplication.Answer(request, isValid ? 200 : 400, string.Empty) with { Route = Route.OfHttp("GET", "/stays") };
        });
        RouteShape[] shapes = [new("GET", "/stays", "/stays") { Inputs = [Date("departure"), Date("arrival")] }];
        RouteSearch search = FirstPassTests.WithoutTrials(shapes, new SequenceRunner(application, environment: null));
        search.Run([]);

        Assert.Null(Assert.Single(search.Result().Files).Refusal);
    }

    [Fact]
    public void An_input_that_was_dropped_for_lack_of_a_row_is_tried_again_when_that_exists()
    {
        RouteInput key = new() { Name = "toolId", Kind = InputKind.Integer };
        RouteInput item = new() { Name = "item", Kind = InputKind.Object, Children = [key] };
        RouteInput items = new() { Name = "items", Kind = InputKind.List, Children = [item] };
        RouteInput body = new() { Name = "loan", Kind = InputKind.Object, Children = [items] };
        RouteInput shelf = new() { Name = "shelfId", Place = InputPlace.Query, Kind = InputKind.Integer };
        RouteShape[] shapes =
            [new("POST", "/loans", "/loans") { Inputs = [body] }, new("POST", "/tools/new", "/tools/new") { Inputs = [shelf] }];
        RouteSearch search = FirstPassTests.WithoutTrials(shapes, new SequenceRunner(_application, environment: null));
        search.Run([]);

        Assert.Contains(search.Result().Files, static file => file.Name == "post-loans.2");
    }

    [Fact]
    public void A_kept_file_opens_further_routes_and_its_secret_is_not_copied()
    {
        _application.Files["own.http"] = Encoding.UTF8.GetBytes($"GET /audit\nKey: {ApiKey}");

        GeneratedRequests result = Search("own.http");

        Assert.Contains(Route.Parse("GET /stats"), result.Reached);
        Assert.DoesNotContain(result.Files, static file => file.Text.Contains(ApiKey, StringComparison.Ordinal));
    }

    [Fact]
    public void A_kept_file_does_not_change_the_sequence_of_a_route_that_is_reached_without_it()
    {
        const string Text = "# @name b\nPOST /boxes\n\nSmall\n###\nPOST /boxes/{{b.row.boxes.id}}/items";
        _application.Files["own.http"] = Encoding.UTF8.GetBytes(Text);
        static string ShippingIn(GeneratedRequests result) => result.Files.Single(static one => one.Name == "post-boxes-id-ship").Text;

        Assert.Equal(ShippingIn(Search()), ShippingIn(Search("own.http")));
    }

    [Fact]
    public void The_number_of_a_serialized_object_is_not_taken_for_a_key()
    {
        (_lastKey, _bodyOfWrites) = (0, """{ "$id": "1" }""");

        Assert.DoesNotContain(Search().Files, static file => file.Text.Contains("$id", StringComparison.Ordinal));
    }

    [Fact]
    public void A_second_search_writes_the_same_files() => Assert.Equal(Search().Files, Search().Files);

    [Theory]
    [InlineData(@"^[A-Z]{3}-\d{4}$")]
    [InlineData(@"^(?:open|closed)$")]
    [InlineData(@"^\+?[1-9]\d{7,14}$")]
    [InlineData(@"^(0[35])+([0-9]{2}\.){2}\p{L}$")]
    public void A_sample_matches_its_pattern(string pattern) => Assert.Matches(pattern, PatternSample.Of(pattern));

    private GeneratedRequests Search(params string[] files)
    {
        static RouteShape Shape(string method, string path, params List<RouteInput> inputs) => new(method, path, path) { Inputs = inputs };
        static RouteInput Id() => new() { Name = "id", Place = InputPlace.Path, Kind = InputKind.Integer };
        RouteInput size = new() { Name = "size", Kind = InputKind.Text };
        RouteInput isSealed = new() { Name = "sealed", Kind = InputKind.Choice, Examples = ["true", "false"] };
        RouteInput box = new() { Name = "box", Kind = InputKind.Object, Children = [size, isSealed] };
        RouteShape[] shapes =
        [
            Shape("POST", "/boxes/{id}/ship", Id()), Shape("POST", "/boxes/{id}/items", Id()), Shape("POST", "/boxes", box),
            Shape("POST", "/noop"), Shape("GET", "/audit"), Shape("GET", "/stats"),
        ];
        _application.Reset();
        RouteSearch search = FirstPassTests.WithoutTrials(shapes, new SequenceRunner(_application, environment: null));
        search.Run(files);
        return search.Result();
    }

    private Exchange Handle(HttpMessage request)
    {
        Exchange exchange = request.Path.Split('/')[1..] switch
        {
            ["boxes"] when !request.Text.Contains("Small", StringComparison.Ordinal) => Refuse(400, "Size must be one of: Small, Large."),
            ["boxes"] => CreateBox($"{++_lastKey}"),
            ["list", var action] => UseList(action),
            ["tools", _] => Write("INSERT INTO", "tools", "77"),
            ["loans"] when !request.Text.Contains("toolId", StringComparison.Ordinal) => Write("INSERT INTO", "loans", "1"),
            ["loans"] => request.Text.Contains("77", StringComparison.Ordinal) ? Write("INSERT INTO", "lent", "1") : Refuse(500, "items"),
            [_, var id, _] when !_rows.Contains($"boxes {id}") => Refuse(404, string.Empty, "boxes"),
            [_, var id, "items"] when _rows.Contains($"seals {id}") => Refuse(409, string.Empty, "boxes"),
            [_, var id, "items"] => Write(_rows.Contains($"items {id}") ? "UPDATE" : "INSERT INTO", "items", id),
            [_, var id, "ship"] =>
                _rows.Contains($"items {id}") ? Write("INSERT INTO", "trips", id) : Refuse(500, "empty", "boxes", "items"),
            ["noop"] => Refuse(200, string.Empty),
            _ => Refuse(request.ValuesOf("Key").Contains(ApiKey) ? 200 : 401, string.Empty),
        };
        return exchange with { Route = Route.OfHttp(request.Method, Regex.Replace(request.Path.Split('?')[0], @"\d+", "{id}")) };

        Exchange Refuse(int status, string text, params string[] tables) => ScriptedApplication.Answer(request, status, text) with
        {
            Calls = [.. tables.Select(static table => new ObservedCall($"SELECT FROM {table}", string.Empty))],
        };

        Exchange UseList(string action)
        {
            Exchange[] steps =
            [
                Refuse(200, string.Empty, "lists"), .. _rows.Contains("lists 1") ? (Exchange[])[] : [Write("INSERT INTO", "lists", "1")],
                .. action == "milk" && !_rows.Contains("entries 1") ? (Exchange[])[Write("INSERT INTO", "entries", "1")] : [],
            ];
            return steps[0] with
            {
                Calls = [.. steps.SelectMany(static step => step.Calls)],
                Rows = [.. steps.SelectMany(static step => step.Rows)],
            };
        }

        Exchange CreateBox(string key)
        {
            _rows.AddRange(request.Text.Contains("true", StringComparison.Ordinal) ? [$"seals {key}"] : []);
            return Write("INSERT INTO", "boxes", key);
        }

        Exchange Write(string verb, string table, string key)
        {
            _rows.Add($"{table} {key}");
            RowChange row = new(table, key) { KeyName = "id", Columns = [new("id", null, key)] };
            return Refuse(200, _bodyOfWrites) with { Calls = [new($"{verb} {table}", string.Empty)], Rows = [row] };
        }
    }
}
