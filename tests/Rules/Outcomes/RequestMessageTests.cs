using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using Xunit;

namespace SimGraph.Tests.Rules.Outcomes;

public sealed class RequestMessageTests
{
    [Theory]
    [InlineData("DELETE /orders/{key:int}", "/orders/2?hard=1", "/orders/7?hard=1")]
    [InlineData("POST Orders/{id}/notes/{note}", "/orders/2/notes/3", "/orders/7/notes/3")]
    [InlineData("DELETE /orders/{id}/lines/{line}", "/orders/2/lines/3", "/orders/7/lines/a%20b")]
    [InlineData("DELETE /users/{id}", "/users/2", "/users/2")]
    [InlineData("POST /orders/archive", "/orders/archive", "/orders/archive")]
    [InlineData("DELETE /orders/{id}", "/base/orders/2", "/base/orders/2")]
    public void A_partner_takes_the_keys_that_its_route_shares(string route, string path, string expected)
    {
        var partner = new RequestMessage("POST", $"http://localhost{path}", [], string.Empty) { Route = Route.Parse(route) };

        string url = partner.UrlWithKeysOf(Route.Parse("PUT /orders/{id}/lines/{line}"), "http://localhost/orders/7/lines/a%20b");

        Assert.Equal($"http://localhost{expected}", url);
    }
}
