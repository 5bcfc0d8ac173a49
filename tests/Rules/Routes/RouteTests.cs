using System.Text.Json;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Trials;
using Xunit;

namespace SimGraph.Tests.Rules.Routes;

public sealed class RouteTests
{
    private static readonly Dictionary<string, Route> Observed = new()
    {
        ["POST /orders/{id}"] = Route.OfHttp("POST", "/orders/{id}"),
        ["GET /v1.0/Orders({key})"] = Route.OfHttp("GET", "/v1.0/Orders({key})"),
        ["* /my files"] = Route.OfHttp("*", "/my files"),
        ["Orders.PayAsync"] = Route.OfMethod("Orders", "PayAsync"),
        ["Orders.pay an order (twice)"] = Route.OfMethod("Orders", "pay an order (twice)"),
        ["Send(Pay.Command)"] = Route.OfMessage("Send", "Pay.Command"),
        [string.Empty] = Route.None,
    };

    public static TheoryData<string> Texts => [.. Observed.Keys];

    [Theory]
    [MemberData(nameof(Texts))]
    public void A_file_has_the_text_of_a_route_and_gives_back_the_observed_route(string text)
    {
        string json = JsonSerializer.Serialize(new RequestPlan { Route = Observed[text] });

        Assert.Contains($"\"Route\":{JsonSerializer.Serialize(text)}", json, StringComparison.Ordinal);
        Assert.Equal(Observed[text], JsonSerializer.Deserialize<RequestPlan>(json)!.Route);
    }

    [Theory]
    [InlineData("orders")]
    [InlineData("Send(")]
    [InlineData(" ")]
    public void A_text_that_is_no_route_stays_as_it_is(string text) => Assert.Equal(text, Route.Parse(text).ToString());

    [Fact]
    public void A_route_is_the_key_of_a_stored_table()
    {
        const string Stored = """{"POST /orders/{id}":1}""";

        Dictionary<Route, int> table = JsonSerializer.Deserialize<Dictionary<Route, int>>(Stored)!;

        Assert.Equal(1, table[Observed["POST /orders/{id}"]]);
        Assert.Equal(Stored, JsonSerializer.Serialize(table));
    }

    [Fact]
    public void A_route_that_is_no_text_is_a_damaged_file() =>
        Assert.Throws<JsonException>(static () => JsonSerializer.Deserialize<RequestPlan>("""{"Route":7}"""));

    [Theory]
    [InlineData("/cart/7", true)]
    [InlineData("POST /Cart/{id?}?handler=Remove", true)]
    [InlineData("*Remove", true)]
    [InlineData("/Cart/7?handler=Add", false)]
    public void A_pattern_selects_one_handler_of_a_path_or_all(string pattern, bool matches) =>
        Assert.Equal(matches, RoutePattern.Matches(pattern, Route.Parse("POST /Cart/{id?}?handler=Remove")));

    [Fact]
    public void A_name_without_a_selector_includes_all_handlers_of_its_pattern()
    {
        Route all = Route.Parse("POST /a/{id?}"), one = Route.Parse("POST /a/{id?}?area=B&version=2.0");

        Assert.Equal((true, false), (all.Includes(one), one.Includes(all)));
        Assert.Equal($"overlap {all} and {all}", Route.WithoutSelectors($"overlap {one} and {one}"));
    }

    [Theory]
    [InlineData("POST /Manage/Index", "POST /Manage")]
    [InlineData("POST /Manage/Index/{id}?handler=Add", "POST /Manage/{id}?handler=Add")]
    [InlineData("POST /Index", "POST /")]
    [InlineData("POST /Index/{id}", "POST /{id}")]
    public void The_long_address_of_an_index_page_still_names_its_route(string old, string route)
    {
        Assert.True(Route.Parse(old).Includes(Route.Parse(route)));
        Assert.True(RoutePattern.Matches(old, Route.Parse(route)));
        Assert.False(RoutePattern.Matches("*/Index", Route.Parse(route)));
    }

    [Theory]
    [InlineData("GET /files/a/b", true)]
    [InlineData("GET /folders/a/b", false)]
    public void A_catch_all_parameter_takes_several_segments(string pattern, bool matches) =>
        Assert.Equal(matches, RoutePattern.Matches(pattern, Route.Parse("GET /files/{**path}")));
}
