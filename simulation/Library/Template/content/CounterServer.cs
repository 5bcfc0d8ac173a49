using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;

namespace SimulatedTests1;

/// <summary>
/// The system under test: replace it with yours. It sends each client the next number, and never sends one twice, even after a power loss.
/// Time, network and disk come from the platform, so the same code runs in a simulation and in production.
/// </summary>
internal sealed class CounterServer(IPlatform platform)
{
    public const int Port = 7000;

    private int _served;

    /// <summary>How many clients this process has served.</summary>
    public int Served => _served;

    /// <summary>Serves clients until the token is cancelled.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        await using IFile file = await platform.Disk.OpenAsync("count", FileOpenMode.OpenOrCreate, stop);
        await platform.Disk.FlushDirectoryAsync("", stop);
        byte[] count = new byte[1];
        await file.ReadAsync(0, count, stop);
        await using IListener listener = await platform.Network.ListenAsync(new NetworkAddress(platform.MachineName, Port), stop);
        while (true)
        {
            count[0]++;
            await file.WriteAsync(0, count, stop);

            // Without this line the test fails, because a power loss destroys unflushed writes.
            await file.FlushAsync(stop);
            byte number = count[0];
            IConnection client = await listener.AcceptAsync(stop);
            await SendAsync(client, number, stop);
        }
    }

    private async Task SendAsync(IConnection client, byte number, CancellationToken stop)
    {
        await using (client)
        {
            _served++;
            try
            {
                await client.WriteAsync(new[] { number }, stop);

                // The client confirms the number by closing the connection.
                await client.ReadAsync(new byte[1], stop);
            }
            catch (IOException)
            {
                // The client has gone, and its number is skipped.
            }
        }
    }
}
