using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;

namespace LockService;

/// <summary>Lends a counter to one client at a time: sends its value and receives the new one. One-byte messages are never split.</summary>
public sealed class LockServer(IPlatform platform, bool fencing)
{
    public static readonly NetworkAddress Address = new("server", 7000);
    private TimeSpan _leaseEnd;
    private byte _counter;
    private long _token;

    public async Task RunAsync(CancellationToken stop)
    {
        await using var sessions = new TaskScope(platform.Tasks, "server");
        await using IListener listener = await platform.Network.ListenAsync(Address, stop);
        try
        {
            while (true)
            {
                IConnection connection = await listener.AcceptAsync(stop);
                sessions.Run("session", stopping => LendAsync(connection, stopping));
            }
        }
        catch (OperationCanceledException)
        {
            // Stop was requested: the listener closes, and then the scope waits for its sessions, so nothing leaks.
        }
    }

    private async Task LendAsync(IConnection connection, CancellationToken stop)
    {
        await using IConnection owned = connection;
        TimeSpan now = platform.Clock.Elapsed();
        if (now < _leaseEnd)
        {
            return;
        }

        _leaseEnd = now + TimeSpan.FromSeconds(1);
        long token = ++_token;
        byte[] value = [_counter];
        try
        {
            await connection.WriteAsync(value, stop);
            // The planted bug skips the token check: a lease can expire unnoticed while its holder or the network is slow.
            if (await connection.ReadAsync(value, stop) == 1 && (token == _token || !fencing))
            {
                _counter = value[0];
                _leaseEnd = TimeSpan.Zero;
                await connection.WriteAsync(value, stop);
            }
        }
        catch (IOException)
        {
            // The client has disconnected, and its lease will expire.
        }
    }
}
