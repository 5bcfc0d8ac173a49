using System.Globalization;
using System.Text;

namespace SimGraph.DatabaseClients.Ledgers;

/// <summary>Each entry is a row of an InnoDB table.</summary>
internal sealed class MariaDbLedger : ILedger
{
    private const int Protocol41 = 0x200, SecureConnection = 0x8000, LengthMask = 0xFFFFFF;
    private const byte Query = 3, EndOfList = 0xFE, Error = 0xFF;

    private readonly ServerConnection _connection = new();

    public async Task OpenAsync(CancellationToken cancellation)
    {
        await _connection.OpenAsync(3306, cancellation);
        await ReceiveAsync(cancellation);

        // The packet limit and the character set are left to the server, and the password is empty.
        byte[] login = [.. BitConverter.GetBytes(Protocol41 | SecureConnection), .. new byte[28], .. "app\0\0"u8];
        await AskAsync(sequence: 1, login, cancellation);
    }

    public Task AddAsync(int entry, CancellationToken cancellation) =>
        QueryAsync($"replace into ledger.entries (id) values ({entry})", cancellation);

    public async Task<int[]> ReadAsync(CancellationToken cancellation)
    {
        await QueryAsync("select id from ledger.entries order by token", cancellation);

        // The list of columns precedes that of rows.
        await ReceiveListAsync(cancellation);
        return [.. (await ReceiveListAsync(cancellation)).Select(static row => int.Parse(row.AsSpan(1), CultureInfo.InvariantCulture))];
    }

    public void Dispose() => _connection.Dispose();

    private Task QueryAsync(string statement, CancellationToken cancellation) =>
        AskAsync(sequence: 0, [Query, .. Encoding.UTF8.GetBytes(statement)], cancellation);

    private async Task AskAsync(byte sequence, byte[] packet, CancellationToken cancellation)
    {
        await _connection.SendAsync([.. BitConverter.GetBytes(packet.Length)[..3], sequence, .. packet], cancellation);
        await ReceiveAsync(cancellation);
    }

    private async Task<List<byte[]>> ReceiveListAsync(CancellationToken cancellation)
    {
        List<byte[]> packets = [];
        while (await ReceiveAsync(cancellation) is [not EndOfList, ..] packet)
        {
            packets.Add(packet);
        }

        return packets;
    }

    private async Task<byte[]> ReceiveAsync(CancellationToken cancellation)
    {
        int length = BitConverter.ToInt32(await _connection.ReceiveAsync(sizeof(int), cancellation)) & LengthMask;
        byte[] packet = await _connection.ReceiveAsync(length, cancellation);
        return packet is [Error, _, _, .. var message] ? throw new IOException(Encoding.UTF8.GetString(message)) : packet;
    }
}
