using System.Globalization;

namespace SimGraph.DatabaseClients.Ledgers;

/// <summary>A web service on the machine <c>web</c>. A static file contains the path of its entries.</summary>
internal sealed class WebLedger : ILedger
{
    private readonly HttpClient _client = new() { BaseAddress = new Uri("http://web:8080") };
    private string? _path;

    public async Task OpenAsync(CancellationToken cancellation) => _path = (await _client.GetStringAsync("path.txt", cancellation)).Trim();

    public async Task AddAsync(int entry, CancellationToken cancellation)
    {
        using HttpResponseMessage answer = await _client.PutAsync($"{_path}{entry}", content: null, cancellation);
        answer.EnsureSuccessStatusCode();
    }

    public async Task<int[]> ReadAsync(CancellationToken cancellation)
    {
        string[] entries = (await _client.GetStringAsync(_path, cancellation)).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return [.. entries.Select(static entry => int.Parse(entry, CultureInfo.InvariantCulture))];
    }

    public void Dispose() => _client.Dispose();
}
