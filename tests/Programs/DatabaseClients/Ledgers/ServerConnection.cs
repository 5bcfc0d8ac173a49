using System.Net.Sockets;
using System.Text;

namespace SimGraph.DatabaseClients.Ledgers;

/// <summary>A connection for a protocol of either text lines or bytes. It has no timers or threads, which keeps runs cheap.</summary>
internal sealed class ServerConnection : IDisposable
{
    private readonly TcpClient _client = new(AddressFamily.InterNetwork);
    private StreamReader? _reader;

    public async Task OpenAsync(int port, CancellationToken cancellation)
    {
        await _client.ConnectAsync("db", port, cancellation);
        _reader = new StreamReader(_client.GetStream());
    }

    public ValueTask SendAsync(string line, CancellationToken cancellation) =>
        SendAsync(Encoding.UTF8.GetBytes($"{line}\r\n"), cancellation);

    public ValueTask SendAsync(byte[] bytes, CancellationToken cancellation) => _reader!.BaseStream.WriteAsync(bytes, cancellation);

    public async Task<byte[]> ReceiveAsync(int length, CancellationToken cancellation)
    {
        byte[] bytes = new byte[length];
        await _reader!.BaseStream.ReadExactlyAsync(bytes, cancellation);
        return bytes;
    }

    public async Task<string> ReceiveAsync(CancellationToken cancellation) =>
        await _reader!.ReadLineAsync(cancellation) ?? throw new EndOfStreamException();

    public void Dispose()
    {
        _reader?.Dispose();
        _client.Dispose();
    }
}
