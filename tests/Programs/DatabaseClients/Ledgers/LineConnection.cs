using System.Net.Sockets;
using System.Text;

namespace SimGraph.DatabaseClients.Ledgers;

/// <summary>A connection for a protocol of text lines. It has no timers or threads, which keeps runs cheap.</summary>
internal sealed class LineConnection : IDisposable
{
    private readonly TcpClient _client = new(AddressFamily.InterNetwork);
    private StreamReader? _reader;

    public async Task OpenAsync(int port, CancellationToken cancellation)
    {
        await _client.ConnectAsync("db", port, cancellation);
        _reader = new StreamReader(_client.GetStream());
    }

    public ValueTask SendAsync(string line, CancellationToken cancellation) =>
        _reader!.BaseStream.WriteAsync(Encoding.UTF8.GetBytes($"{line}\r\n"), cancellation);

    public async Task<string> ReceiveAsync(CancellationToken cancellation) =>
        await _reader!.ReadLineAsync(cancellation) ?? throw new EndOfStreamException();

    public void Dispose()
    {
        _reader?.Dispose();
        _client.Dispose();
    }
}
