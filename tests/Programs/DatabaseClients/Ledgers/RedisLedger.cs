using System.Globalization;

namespace SimGraph.DatabaseClients.Ledgers;

/// <summary>A Lua script adds each entry, and the order of the members depends on the server's random hash seed.</summary>
internal sealed class RedisLedger : ILedger
{
    private const string Script = "redis.call('set', 'changed', redis.call('time')[2]) return redis.call('sadd', 'entries', ARGV[1])";

    private readonly ServerConnection _connection = new();

    public Task OpenAsync(CancellationToken cancellation) => _connection.OpenAsync(6379, cancellation);

    public Task AddAsync(int entry, CancellationToken cancellation) => AskAsync($"EVAL \"{Script}\" 0 e{entry}", cancellation);

    public async Task<int[]> ReadAsync(CancellationToken cancellation)
    {
        int[] entries = new int[await AskAsync("SMEMBERS entries", cancellation)];
        for (int i = 0; i < entries.Length; i++)
        {
            // The length precedes each member.
            await ReceiveNumberAsync(cancellation);
            entries[i] = await ReceiveNumberAsync(cancellation);
        }

        return entries;
    }

    public void Dispose() => _connection.Dispose();

    private async Task<int> AskAsync(string command, CancellationToken cancellation)
    {
        await _connection.SendAsync(command, cancellation);
        return await ReceiveNumberAsync(cancellation);
    }

    private async Task<int> ReceiveNumberAsync(CancellationToken cancellation)
    {
        string line = await _connection.ReceiveAsync(cancellation);
        return line[0] == '-' ? throw new IOException(line) : int.Parse(line.AsSpan(1), CultureInfo.InvariantCulture);
    }
}
