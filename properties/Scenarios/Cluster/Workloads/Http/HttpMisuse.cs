// Requests outside the ordinary workload: a half-sent or truncated body, a web page with a foreign host name, and a HEAD request.

using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Sends unusual requests and checks the responses.</summary>
/// <param name="world">Receives violations.</param>
/// <param name="name">The client's name.</param>
/// <param name="ask">Sends a request to any member.</param>
internal sealed class HttpMisuse(World world, string name, Func<HttpRequest, CancellationToken, Task<HttpReply>> ask)
{
    /// <summary>The name that browsers may use for the members.</summary>
    public const string KnownHost = "graph.example";

    private const int Padding = 16;

    /// <summary>Sends one of the unusual requests at random.</summary>
    public Task TryAsync(Random random, string node, CancellationToken stop) => random.Next(4) switch
    {
        0 => StallAsync(node, stop),
        1 => AskAsPageAsync(random, node, stop),
        2 => TruncateAsync(random, node, stop),
        _ => AskForHeadAsync(random, node, stop),
    };

    /// <summary>
    /// A body that never arrives is not a cluster failure: the status must blame the client, or report that the node is stopping or busy.
    /// </summary>
    private async Task StallAsync(string node, CancellationToken stop)
    {
        HttpReply reply = await ask(Increment(node) with { IsHalfSent = true }, stop);
        Expect("http.upload-misjudged", "half a body", reply, 408, 503);
    }

    /// <summary>The body ends with spaces, so what is left of it is valid JSON, and only its encoding shows the loss.</summary>
    private async Task TruncateAsync(Random random, string node, CancellationToken stop)
    {
        HttpRequest request = Increment(node) with { Compressions = 1 + random.Next(2), MissingBytes = 1 + random.Next(Padding) };
        Expect("http.truncated-body-accepted", "a truncated body", await ask(request, stop), 400, 408, 503);
    }

    private static HttpRequest Increment(string node) => new(
        "POST", "/commands",
        $$$"""{"operations":[{"increment-node-property":{"node":"{{{node}}}","key":"{{{HttpCounter.Key}}}","by":1}}]}"""
            + new string(' ', Padding));

    /// <summary>
    /// A page's host name resolves to the member (DNS rebinding), so the browser sends the request that it would send to the page's own
    /// server.
    /// </summary>
    private async Task AskAsPageAsync(Random random, string node, CancellationToken stop)
    {
        if (random.Next(2) == 0)
        {
            await AskUnderKnownNameAsync(random, node, stop);
            return;
        }

        string method = random.Next(2) == 0 ? "GET" : "DELETE";
        var request = new HttpRequest(method, $"/nodes/{node}") { Headers = "Host: page.example:8080\nAccept-Language: en" };
        Expect("http.foreign-page-answered", "a page under another name", await ask(request, stop), 403, 503);
    }

    /// <summary>Under a known name, a browser may read. A page of another site may not change anything.</summary>
    private async Task AskUnderKnownNameAsync(Random random, string node, CancellationToken stop)
    {
        string site = random.Next(2) == 0 ? "Origin: http://page.example" : "Sec-Fetch-Site: cross-site";
        bool reads = random.Next(2) == 0;
        var request = new HttpRequest(reads ? "GET" : "DELETE", $"/nodes/{node}") { Headers = $"Host: {KnownHost}:8080\n{site}" };
        Expect(
            reads ? "http.known-host-refused" : "http.foreign-page-answered", $"{request.Method} with {site}", await ask(request, stop),
            reads ? 200 : 403, 503, 504);
    }

    private async Task AskForHeadAsync(Random random, string node, CancellationToken stop)
    {
        string[] targets = [$"/nodes/{node}", "/scan", "/changes"];
        HttpReply reply = await ask(new HttpRequest("HEAD", targets[random.Next(targets.Length)]), stop);
        Expect("http.head-refused", "HEAD", reply, 200, 503, 504);
        if (reply.Text.Length > 0)
        {
            world.Fail(ViolationClass.Safety, "http.head-with-body", $"{name}: a HEAD request was answered with a body: {reply.Text}");
        }
    }

    private void Expect(string violation, string what, HttpReply reply, params ReadOnlySpan<int> statuses)
    {
        if (reply.Status != 0 && !statuses.Contains(reply.Status))
        {
            world.Fail(ViolationClass.Safety, violation, $"{name}: {what} returned {reply.Status}: {reply.Text}");
        }
    }
}
