using System.Globalization;
using System.Text.Json.Nodes;

namespace SimGraph.DatabaseClients.Ledgers;

/// <summary>Each entry is a subject of a JetStream stream.</summary>
internal sealed class NatsLedger : ILedger
{
    private const string Prefix = "entry.";

    private readonly ServerConnection _connection = new();
    private readonly string _inbox = $"inbox.{Guid.NewGuid():N}";

    public async Task OpenAsync(CancellationToken cancellation)
    {
        await _connection.OpenAsync(4222, cancellation);
        await _connection.SendAsync($"CONNECT {{\"verbose\":false}}\r\nSUB {_inbox} 1", cancellation);
        await AskAsync("$JS.API.STREAM.CREATE.ledger", $$"""{"name":"ledger","subjects":["{{Prefix}}*"]}""", cancellation);
    }

    public Task AddAsync(int entry, CancellationToken cancellation) => AskAsync($"{Prefix}{entry}", "added", cancellation);

    public async Task<int[]> ReadAsync(CancellationToken cancellation)
    {
        JsonNode info = await AskAsync("$JS.API.STREAM.INFO.ledger", """{"subjects_filter":">"}""", cancellation);
        JsonObject subjects = info["state"]!["subjects"]?.AsObject() ?? [];
        return [.. subjects.Select(static subject => int.Parse(subject.Key.AsSpan(Prefix.Length), CultureInfo.InvariantCulture))];
    }

    public void Dispose() => _connection.Dispose();

    private async Task<JsonNode> AskAsync(string subject, string message, CancellationToken cancellation)
    {
        await _connection.SendAsync($"PUB {subject} {_inbox} {message.Length}\r\n{message}", cancellation);
        string line;
        do
        {
            line = await _connection.ReceiveAsync(cancellation);
        }
        while (!line.StartsWith('{'));

        JsonNode answer = JsonNode.Parse(line)!;
        return answer["error"] is null ? answer : throw new IOException(line);
    }
}
