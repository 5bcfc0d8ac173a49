using SimGraph.Http;
using Xunit;

namespace SimGraph.Tests.Http;

/// <summary>
/// DNS rebinding: if a page's host name resolves to this node, the browser treats the page and the node as the same origin.
/// </summary>
public sealed class ForeignHostTests
{
    private const string Firefox = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0";
    private const string PowerShell = "Mozilla/5.0 (Linux; Debian 12; en-US) PowerShell/7.5.0";

    [Theory]
    [InlineData("GET", "Accept-Language", "en")]
    [InlineData("GET", "Accept-Language", "")]
    [InlineData("GET", "Referer", "http://page.example:8080/")]
    [InlineData("GET", "Sec-Fetch-Site", "same-origin")]
    [InlineData("GET", "User-Agent", Firefox)]
    [InlineData("HEAD", "Accept-Language", "en")]
    [InlineData("POST", "Origin", "http://page.example:8080")]
    public void A_browser_request_for_a_foreign_host_is_refused(string method, string header, string value) => HttpLab.Run(1, async lab =>
    {
        foreach (string path in new[] { "/nodes?label=a", "/status", "/changes", "/" })
        {
            var exchange = new MemoryExchange(method, method == "POST" ? "/nodes" : path, "{}")
            {
                Headers = { ["Host"] = "page.example:8080", [header] = value },
            };
            await lab.Services[0].ServeAsync(exchange);
            Assert.Equal(403, exchange.Status);
            Assert.True(method == "HEAD" || exchange.Text.Contains("--http-host page.example", StringComparison.Ordinal), exchange.Text);
        }

        Assert.Equal("{\"nodes\":0}\n", (await lab.AskAsync(1, "GET", "/count")).Text);
    });

    [Theory]
    [InlineData("127.0.0.1:8080", 200)]
    [InlineData("[::1]:8080", 200)]
    [InlineData("localhost:8080", 200)]
    [InlineData("n1", 200)]
    [InlineData("n1.local:8080", 200)]
    [InlineData("Graph.Example.com.:8080", 200)]
    [InlineData("127.0.0.1.example.com:8080", 403)]
    [InlineData("graph.example.com.page.example", 403)]
    public void A_browser_may_use_host_names_that_no_other_site_can_own(string host, int status) => HttpLab.Run(
        1,
        async lab => Assert.Equal(status, await StatusAsync(lab, host, ("Accept-Language", "en"))),
        static options => options with { HostNames = ["graph.example.com"] });

    [Theory]
    [InlineData("User-Agent", "curl/8.14.1")]
    [InlineData("User-Agent", "kube-probe/1.34")]
    [InlineData("User-Agent", PowerShell)]
    [InlineData("Accept", "application/openmetrics-text;version=1.0.0")]
    public void A_non_browser_client_may_use_any_host_name(string header, string value) => HttpLab.Run(
        1, async lab => Assert.Equal(200, await StatusAsync(lab, "graph.example.com:8080", (header, value))));

    [Fact]
    public void A_program_that_uses_the_fetch_api_is_not_treated_as_a_browser() => HttpLab.Run(
        1,
        async lab => Assert.Equal(200, await StatusAsync(lab, "graph.example.com", ("Sec-Fetch-Mode", "cors"), ("Accept-Language", "*"))));

    [Fact]
    public void Any_host_name_is_accepted_when_a_certificate_verifies_it() => HttpLab.Run(
        1,
        async lab => Assert.Equal(200, await StatusAsync(lab, "graph.example.com", ("Accept-Language", "en"))),
        static options => options with { HostNames = null });

    private static async Task<int> StatusAsync(HttpLab lab, string host, params (string Name, string Value)[] headers)
    {
        var exchange = new MemoryExchange("GET", "/count") { Headers = { ["Host"] = host } };
        foreach ((string name, string value) in headers)
        {
            exchange.Headers.Add(name, value);
        }

        await lab.Services[0].ServeAsync(exchange);
        return exchange.Status;
    }
}
