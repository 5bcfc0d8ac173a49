namespace SimGraph.ShippedClients;

/// <summary>Polls <c>/health/ready</c> of a database server, on a network without faults.</summary>
internal static class GraphReadiness
{
    private const int ReadyPolls = 120;
    private const int UnreadyPolls = 20;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <summary>The server must become ready within a minute, or stay unready for ten seconds.</summary>
    public static async Task<int> ExpectAsync(bool isReady, string certificates, string server)
    {
        using var handler = new SocketsHttpHandler { SslOptions = GraphClients.TlsOptions(certificates) };
        using var http = new HttpClient(handler);
        string health = string.Empty;
        for (int i = 0; i < (isReady ? ReadyPolls : UnreadyPolls); i++)
        {
            await Task.Delay(Interval);
            using HttpResponseMessage answer = await http.GetAsync(new Uri($"{server}/health/ready"));
            if (answer.IsSuccessStatusCode)
            {
                return isReady ? 0 : throw new InvalidOperationException($"{server} has joined a cluster that is not its own");
            }

            health = await answer.Content.ReadAsStringAsync();
        }

        return isReady ? throw new TimeoutException($"{server} does not become ready: {health}") : 0;
    }
}
