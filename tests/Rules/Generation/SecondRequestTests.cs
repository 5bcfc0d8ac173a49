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

/// <summary>Searches an application without logins, and plays the file of its last route.</summary>
public sealed class SecondRequestTests
{
    private readonly List<(string Table, string Key, string Value)> _rows = [];
    private string[] _guards = [];

    [Fact]
    public void A_second_visitor_has_its_own_cookie_and_buys_the_same_good() => Assert.Equal(
        ["/goods 200", "/pick/g0 200", "/pick/g0 200", "/pay v1 200", "/pay v2 200"], Play("/goods", "/pick/{goodId}", "/pay"));

    [Fact]
    public void A_second_visitor_has_its_own_cart_and_buys_the_same_good() => Assert.Equal(
        ["/carts 200", "/goods 200", "/carts/c0/g1 200", "/carts 200", "/carts/c3/g1 200", "/carts/c0/pay 200", "/carts/c3/pay 200"],
        Play("/carts", "/goods", "/carts/{cartId}/{goodId}", "/carts/{cartId}/pay"));

    [Theory]
    [InlineData("1 2", "/leave/1 200", "/leave/2 409")]
    [InlineData("1 2 3", "/leave/2 200", "/leave/1 200", "/leave/3 409")]
    public void The_last_two_initial_rows_compete(string guards, params string[] requests)
    {
        _guards = guards.Split(' ');

        Assert.Equal(requests, Play("/leave/{guardId}"));
    }

    [Fact]
    public void The_last_two_created_rows_compete() => Assert.Equal(
        ["/guards 200", "/guards 200", "/leave/g0 200", "/leave/g1 409"], Play("/guards", "/leave/{guardId}"));

    [Fact]
    public void A_request_that_only_changes_its_own_row_has_no_second() =>
        Assert.Equal(["/goods 200", "/rename/g0 200"], Play("/goods", "/rename/{goodId}"));

    [Theory]
    [InlineData("a", "b", "c")]
    [InlineData("b", "a", "c")]
    [InlineData("c", "b", "a")]
    public void The_dates_of_a_booking_form_a_period_in_any_order(params string[] names)
    {
        List<RouteInput> dates =
            [.. names.Select(static name => new RouteInput { Name = name, Place = InputPlace.Query, Kind = InputKind.Date })];

        string path = Assert.Single(Play([new RouteShape("POST", "/hire", "/hire") { Inputs = dates }]));

        Assert.True(string.CompareOrdinal(DateIn(path, "a"), DateIn(path, "b")) < 0, path);
    }

    private static string DateIn(string path, string name) => Regex.Match(path, $"{name}=([0-9-]*)").Groups[1].Value;

    private IEnumerable<string> Play(params string[] patterns) => Play(Array.ConvertAll(patterns, static pattern =>
        new RouteShape("POST", pattern, pattern)
        {
            Inputs =
                [.. Regex.Matches(pattern, @"\w+Id").Select(static key => new RouteInput { Name = key.Value, Place = InputPlace.Path })],
        }));

    private IEnumerable<string> Play(RouteShape[] shapes)
    {
        var application = new ScriptedApplication(request => Handle(request) with { Route = RouteOf(request) }) { Resetting = _rows.Clear };
        RouteSearch search = FirstPassTests.WithoutTrials(shapes, new SequenceRunner(application, environment: null));
        search.Run([]);
        application.Reset();
        GeneratedFile file = search.Result().Files.First(one => one.Route.Pattern == shapes[^1].Pattern);
        return
            from sent in new HttpPlayer(application, environment: null).Play("a.http", file.Text)
            let visitor = sent.Request.Path == "/pay" ? $" {sent.Request.ValuesOf("Cookie").Single()[2..]}" : null
            select $"{sent.Request.Path}{visitor} {sent.Status}";

        Route RouteOf(HttpMessage request) => Route.OfHttp("POST", shapes.Last(shape =>
            Regex.IsMatch(request.Path.Split('?')[0], $"^{Regex.Replace(shape.Pattern, @"\{\w+\}", "[^/]+")}$")).Pattern);
    }

    private Exchange Handle(HttpMessage request)
    {
        List<string> statements = [];
        List<RowChange> changes = [];
        string visitor = request.ValuesOf("Cookie").FirstOrDefault($"v=v{_rows.Count}")[2..];
        string[] path = request.Path.Split('?')[0].Split('/')[1..];
        int status = path switch
        {
            ["hire"] => Hire(DateIn(request.Path, "a"), DateIn(request.Path, "b")),
            ["pay"] => Pay(visitor),
            [var table] => Insert(table, $"{table[0]}{_rows.Count}", string.Empty),
            ["pick", var good] => Has("goods", good) ? Insert("lines", visitor, good) : 404,
            ["carts", var cart, "pay"] => Has("carts", cart) ? Pay(cart) : 404,
            ["carts", var cart, var good] => Has("carts", cart) && Has("goods", good) ? Insert("lines", cart, good) : 404,
            ["leave", var guard] => Leave(guard),
            _ => Has("goods", path[1]) ? Update("goods", path[1]) : 404,
        };
        return ScriptedApplication.Answer(request, status, string.Empty, path[0] == "pick" ? [$"Set-Cookie:v={visitor}"] : []) with
        {
            Calls = [.. statements.Select(static sql => new ObservedCall(sql, sql) { Writes = sql[0] != 'S' })],
            Rows = changes,
        };

        bool Has(string table, string key)
        {
            statements.Add($"SELECT id FROM {table} WHERE id = ?");
            return _rows.Exists(row => (row.Table, row.Key) == (table, key));
        }

        int Insert(string table, string key, string value)
        {
            _rows.Add((table, key, value));
            statements.Add($"INSERT INTO {table} (id) VALUES (?)");
            changes.Add(new RowChange(table, key) { KeyName = "id", Columns = table == "lines" ? [] : [new("id", null, key)] });
            return 200;
        }

        int Update(string table, string key)
        {
            statements.Add($"UPDATE {table} SET n = ? WHERE id = ?");
            changes.Add(new RowChange(table, key) { KeyName = "id", Kind = RowChangeKind.Updated });
            return 200;
        }

        int Pay(string owner) => Has("lines", owner) && Update("lines", owner) == 200
            ? Update("goods", _rows.Find(row => (row.Table, row.Key) == ("lines", owner)).Value)
            : 409;

        int Leave(string guard)
        {
            statements.Add("SELECT id FROM guards");
            string[] onDuty = [.. _guards.Concat(KeysOf("guards")).Except(KeysOf("left"))];
            int refusal = !onDuty.Contains(guard) ? 404 : onDuty.Length == 1 ? 409 : 0;
            _rows.AddRange(refusal == 0 ? [("left", guard, string.Empty)] : []);
            return refusal == 0 ? Update("guards", guard) : refusal;
        }

        int Hire(string start, string end)
        {
            statements.Add("SELECT id FROM hires");
            bool isTaken = _rows.Exists(row => string.CompareOrdinal(row.Key, end) < 0 && string.CompareOrdinal(start, row.Value) < 0);
            return isTaken ? 409 : Insert("hires", start, end);
        }

        IEnumerable<string> KeysOf(string table) => from row in _rows where row.Table == table select row.Key;
    }
}
