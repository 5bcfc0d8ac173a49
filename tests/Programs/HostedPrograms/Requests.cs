namespace SimGraph.HostedPrograms;

internal static class Requests
{
    /// <summary>Sends the requests sequentially on one connection.</summary>
    public static async Task<int> SendAsync(string url, int count)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var address = new Uri(url);
        for (int i = 0; i < count; i++)
        {
            await http.GetStringAsync(address);
        }

        return 0;
    }
}
