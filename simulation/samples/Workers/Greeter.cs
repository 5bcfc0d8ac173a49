using System.Net;
using System.Net.Sockets;

namespace Workers;

/// <summary>Leak 4: the stop closes the listener, but an accepted connection is served for as long as its client likes.</summary>
internal sealed class Greeter(bool isRepaired) : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private Task _serving = Task.CompletedTask;

    public EndPoint Start()
    {
        _listener.Start();
        _serving = Task.Run(ServeAsync);
        return _listener.LocalEndpoint;
    }

    public async ValueTask DisposeAsync()
    {
        if (isRepaired)
        {
            await _stop.CancelAsync();
            await _serving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        _listener.Dispose();
    }

    private async Task ServeAsync()
    {
        using Socket client = await _listener.AcceptSocketAsync(_stop.Token);
        await client.SendAsync("!"u8.ToArray(), _stop.Token);
        await client.ReceiveAsync(new byte[1], _stop.Token);
    }
}
