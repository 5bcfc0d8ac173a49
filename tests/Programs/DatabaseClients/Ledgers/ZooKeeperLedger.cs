using System.Globalization;
using System.Text;

namespace SimGraph.DatabaseClients.Ledgers;

/// <summary>Each entry is a persistent node below the root.</summary>
internal sealed class ZooKeeperLedger : ILedger
{
    private const int Create = 1, GetChildren = 8, AllPermissions = 31, Persistent = 0, NodeExists = -110;
    private const int SessionMilliseconds = 4000, ErrorOffset = 12;
    private const string Prefix = "entry-";

    private readonly ServerConnection _connection = new();
    private int _requests;

    public async Task OpenAsync(CancellationToken cancellation)
    {
        await _connection.OpenAsync(2181, cancellation);

        // The version, the last transaction, the session and the length of its password are zero.
        await ExchangeAsync([.. new byte[12], .. BigEndian.Of(SessionMilliseconds), .. new byte[13]], cancellation);
    }

    public Task AddAsync(int entry, CancellationToken cancellation)
    {
        byte[] accessList = [.. BigEndian.Of(1), .. BigEndian.Of(AllPermissions), .. Text("world"), .. Text("anyone")];
        return AskAsync(Create, [.. Text($"/{Prefix}{entry}"), .. Text("added"), .. accessList, .. BigEndian.Of(Persistent)], cancellation);
    }

    public async Task<int[]> ReadAsync(CancellationToken cancellation)
    {
        // The length of the next name starts with a zero.
        string names = Encoding.ASCII.GetString(await AskAsync(GetChildren, [.. Text("/"), 0], cancellation));
        return [.. names.Split(Prefix).Skip(1).Select(static rest => int.Parse(rest.Split('\0')[0], CultureInfo.InvariantCulture))];
    }

    public void Dispose() => _connection.Dispose();

    private static byte[] Text(string text) => [.. BigEndian.Of(text.Length), .. Encoding.ASCII.GetBytes(text)];

    private async Task<byte[]> AskAsync(int operation, byte[] arguments, CancellationToken cancellation)
    {
        byte[] answer = await ExchangeAsync([.. BigEndian.Of(++_requests), .. BigEndian.Of(operation), .. arguments], cancellation);
        int error = BigEndian.At(answer, ErrorOffset);
        return error is 0 or NodeExists ? answer : throw new IOException($"error {error}");
    }

    private async Task<byte[]> ExchangeAsync(byte[] request, CancellationToken cancellation)
    {
        await _connection.SendAsync([.. BigEndian.Of(request.Length), .. request], cancellation);
        return await _connection.ReceiveAsync(BigEndian.At(await _connection.ReceiveAsync(sizeof(int), cancellation), 0), cancellation);
    }
}
