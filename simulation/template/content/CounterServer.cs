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
    public static readonly NetworkAddress Address = new("server", 7000);

    public async Task RunAsync(CancellationToken stop)
    {
        try
        {
            await ServeAsync(stop);
        }
        catch (OperationCanceledException)
        {
            // Stop was requested.
        }
    }

    private async Task ServeAsync(CancellationToken stop)
    {
        await using IFile file = await platform.Disk.OpenAsync("count", FileOpenMode.OpenOrCreate, stop);
        await platform.Disk.FlushDirectoryAsync("", stop);
        byte[] count = new byte[1];
        await file.ReadAsync(0, count, stop);
        await using IListener listener = await platform.Network.ListenAsync(Address, stop);
        while (true)
        {
            await using IConnection client = await listener.AcceptAsync(stop);
            count[0]++;
            await file.WriteAsync(0, count, stop);

            // Without this line the test fails, because a power loss destroys unflushed writes.
            await file.FlushAsync(stop);
            await client.WriteAsync(count, stop);
        }
    }
}
