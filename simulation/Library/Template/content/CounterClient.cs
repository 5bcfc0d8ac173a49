using System.Net.Sockets;

namespace SimulatedTests1;

internal static class CounterClient
{
    /// <summary>Requests one number from the machine <c>server</c>.</summary>
    public static async Task<int> RequestAsync(CancellationToken token)
    {
        // A server without power sends no reset, so the client needs a timeout.
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(token);
        timeout.CancelAfter(TimeSpan.FromSeconds(1));
        using var server = new TcpClient();
        await server.ConnectAsync("server", CounterServer.Port, timeout.Token);
        byte[] number = new byte[sizeof(int)];
        await server.GetStream().ReadExactlyAsync(number, timeout.Token);
        return BitConverter.ToInt32(number);
    }
}
