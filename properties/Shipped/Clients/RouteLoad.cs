using System.Net;

namespace SimGraph.ShippedClients;

/// <summary>Sends every kind of request to a server at once, so that the race detector sees their handlers overlap.</summary>
internal sealed class RouteLoad(HttpClient http)
{
    private const string Changes = "/changes";
    private const string NodeMark = "NODE";
    private const string RoundMark = "ROUND";
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    // A request with a body is a POST.
    private static readonly (string Path, string? Body)[] Requests =
    [
        (Changes, null),
        ("/nodes?acknowledgement=all", """{"labels":["item"],"properties":{"round":ROUND,"v":{"vector":[ROUND,1]}}}"""),
        ("/edges?acknowledgement=asynchronous", """{"from":"NODE","to":"NODE","type":"loop"}"""),
        ("/commands", """{"operations":[{"define-index":{"of":"nodes","key":"round"}}]}"""),
        ("/commands", """{"operations":[{"create-node":{}},{"delete-node":{"node":"#0"}}]}"""),
        ("/import?format=csv&label=row", "id\nROUND\n"),
        ("/query", """{"nodes":{},"nearest":{"property":"v","to":[1,1],"approximate":true},"limit":2}"""),
        ("/query", """{"nodes":{},"algorithm":{"name":"page-rank"},"limit":1}"""),
        ("/nodes?label=item&limit=4", null), ("/nodes?property=round&from=1&limit=4", null), ("/count", null),
        ("/nodes/NODE/neighbours", null), ("/nodes/NODE/traverse?depth=2", null), ("/scan", null), ("/labels", null),
        ("/indexes", null), ("/imports", null), ("/export", null), ("/audit?after=1", null), ("/audit/verification", null),
        ("/health/ready", null), ("/status", null), ("/metrics", null), ("/debug/tasks", null),
    ];

    private readonly bool[] _hasSucceeded = new bool[Requests.Length];
    private int _round;

    /// <summary>Rotates through the servers until <paramref name="end"/>. Each request must succeed at least once.</summary>
    public async Task RunAsync(string[] servers, string node, Task end)
    {
        for (; !end.IsCompleted; _round++)
        {
            // Each request is sent twice, because a handler can race with itself.
            string server = servers[_round % servers.Length];
            int[] requests = [.. Enumerable.Range(0, 2 * Requests.Length).Select(static i => i / 2)];
            bool[] answers = await Task.WhenAll(requests.Select(request => TrySendAsync(server, node, request)));
            foreach ((int request, bool hasSucceeded) in requests.Zip(answers))
            {
                _hasSucceeded[request] |= hasSucceeded;
            }

            await Task.Delay(Pause);
        }

        foreach (int request in Enumerable.Range(0, Requests.Length).Where(request => !_hasSucceeded[request]))
        {
            await GraphClients.EventuallyAsync(
                $"{Requests[request]} does not succeed", () => TrySendAsync(servers[_round++ % servers.Length], node, request));
        }
    }

    private async Task<bool> TrySendAsync(string server, string node, int index)
    {
        (string path, string? body) = Requests[index];
        using var limit = new CancellationTokenSource(http.Timeout);
        using var request = new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, $"https://{server}{Expand(path)}")
        {
            Content = body is null ? null : new StringContent(Expand(body)),
            Version = HttpVersion.Version20,
        };
        bool isAccepted = false;
        try
        {
            using HttpResponseMessage answer = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, limit.Token);
            isAccepted = answer.IsSuccessStatusCode;
            await answer.Content.CopyToAsync(Stream.Null, limit.Token);
            return isAccepted;
        }
        catch (Exception exception) when (exception is HttpRequestException or OperationCanceledException or IOException)
        {
            // Only the client ends a stream of changes.
            return isAccepted && path == Changes;
        }

        string Expand(string text) =>
            text.Replace(NodeMark, node, StringComparison.Ordinal).Replace(RoundMark, $"{_round}", StringComparison.Ordinal);
    }
}
