using System.Text;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using Xunit;

namespace SimGraph.Tests.Rules.Outcomes;

public sealed class RequestValuesTests
{
    [Theory]
    [InlineData("ann@example.org", "ano@example.org")]
    [InlineData("99", "100")]
    [InlineData("007", "008")]
    [InlineData("0b6f4c1e-0000-4000-8000-00000000000f", "0b6f4c1e-0000-4000-8000-00000000000a")]
    public void Fresh_values_keep_their_form_and_differ(string value, string first)
    {
        Assert.Equal(first, RequestValues.Fresh(value, 1));
        Assert.Distinct(Enumerable.Range(0, 300).Select(number => RequestValues.Fresh(value, number)));
    }

    [Theory]
    [InlineData("json", """{"user":{"id":999},"n":1}""", """{"user":{"id":1000},"n":1}""")]
    [InlineData("x-www-form-urlencoded", "id=999&n=1", "id=1000&n=1")]
    [InlineData("json", """{"id":999,"id":999}""", """{"id":999,"id":999}""")]
    [InlineData("xml", "<id>999</id>", "<id>999</id>")]
    public void A_key_is_replaced_wherever_it_can_be_read(string type, string body, string expected)
    {
        string[] headers = [$"Content-Type:application/{type}", $"Content-Length:{body.Length}"];
        string encoded = Convert.ToBase64String(Encoding.UTF8.GetBytes(body));
        var message =
            new RequestMessage("PUT", "http://localhost/users/999?n=1", headers, encoded) { Route = Route.Parse("PUT /users/{id}") };

        RequestMessage fresh = RequestValues.WithFresh(message, ["path 2"], 1);

        Assert.Equal("http://localhost/users/1000?n=1", fresh.Url);
        Assert.Equal(expected, Encoding.UTF8.GetString(Convert.FromBase64String(fresh.Body)));
        Assert.Contains($"Content-Length:{expected.Length}", fresh.Headers);
    }
}
