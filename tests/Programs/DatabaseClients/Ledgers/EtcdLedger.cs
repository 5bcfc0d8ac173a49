using System.Text.Json.Nodes;

namespace SimGraph.DatabaseClients.Ledgers;

/// <summary>Each entry is a key. Each connection reaches a random member of the cluster.</summary>
internal sealed class EtcdLedger : ILedger
{
    private readonly HttpClient _client = new() { BaseAddress = new Uri("http://db:2379/v3/kv/") };

    public Task OpenAsync(CancellationToken cancellation) => Task.CompletedTask;

    public Task AddAsync(int entry, CancellationToken cancellation) => AskAsync("put", $$"""{"key":"{{KeyOf(entry)}}"}""", cancellation);

    public async Task<int[]> ReadAsync(CancellationToken cancellation)
    {
        string answer = await AskAsync("range", $$"""{"key":"{{KeyOf(0)}}","range_end":"{{KeyOf(int.MaxValue)}}"}""", cancellation);
        JsonArray pairs = JsonNode.Parse(answer)!["kvs"]?.AsArray() ?? [];
        return [.. pairs.Select(static pair => BigEndian.At(Convert.FromBase64String((string)pair!["key"]!), 0))];
    }

    public void Dispose() => _client.Dispose();

    private static string KeyOf(int entry) => Convert.ToBase64String(BigEndian.Of(entry));

    private async Task<string> AskAsync(string operation, string request, CancellationToken cancellation)
    {
        using HttpResponseMessage answer = await _client.PostAsync(operation, new StringContent(request), cancellation);
        return await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync(cancellation);
    }
}
