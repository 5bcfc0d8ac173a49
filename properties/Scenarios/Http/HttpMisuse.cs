// Requests besides those of an ordinary workload: half a body, a web page under a name of its own, a HEAD request.

using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Http;

/// <summary>Sends such requests, and judges the answers.</summary>
/// <param name="world">Is told of violations.</param>
/// <param name="name">Of the client.</param>
/// <param name="ask">Sends a request to any member.</param>
internal sealed class HttpMisuse(World world, string name, Func<HttpRequest, CancellationToken, Task<HttpReply>> ask)
{
    /// <summary>Does one of them.</summary>
    public Task TryAsync(Random random, string node, CancellationToken stop) => random.Next(3) switch
    {
        0 => StallAsync(node, stop),
        1 => AskAsPageAsync(random, node, stop),
        _ => AskForHeadAsync(random, node, stop),
    };

    /// <summary>
    /// The cluster has nothing to do with a body that does not come: the client is at fault, or the node stops or is busy.
    /// </summary>
    private async Task StallAsync(string node, CancellationToken stop)
    {
        string body = $$$"""{"operations":[{"increment-node-property":{"node":"{{{node}}}","key":"{{{HttpCounter.Key}}}","by":1}}]}""";
        HttpReply reply = await ask(new HttpRequest("POST", "/commands", body) { IsHalfSent = true }, stop);
        Expect("http.upload-misjudged", "half a body", reply, 408, 503);
    }

    /// <summary>
    /// The name of a page resolves to the member (DNS rebinding): the browser sends what it would send to the page's own server.
    /// </summary>
    private async Task AskAsPageAsync(Random random, string node, CancellationToken stop)
    {
        string method = random.Next(2) == 0 ? "GET" : "DELETE";
        var request = new HttpRequest(method, $"/nodes/{node}") { Headers = "Host: page.example:8080\nAccept-Language: en" };
        Expect("http.foreign-page-answered", "a page under another name", await ask(request, stop), 403, 503);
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
            world.Fail(ViolationClass.Safety, violation, $"{name}: {what} was answered by {reply.Status}: {reply.Text}");
        }
    }
}
