using System.Text;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;

namespace KeyValueServer;

/// <summary>
/// Serves the store over the network. A request is <c>key</c> to read, or <c>key=text</c> to write; the response is the value.
/// </summary>
public static class StoreServer
{
    private static readonly NetworkAddress Address = new("server", 7000);

    /// <summary>Serves requests until stopped.</summary>
    /// <param name="platform">The machine's platform.</param>
    /// <param name="flushes">False plants a bug: without a flush, a power loss destroys acknowledged writes.</param>
    /// <param name="stop">Signals the server to stop.</param>
    public static async Task RunAsync(IPlatform platform, bool flushes, CancellationToken stop)
    {
        await using IFile file = await platform.Disk.OpenAsync("store", FileOpenMode.OpenOrCreate, stop);
        await platform.Disk.FlushDirectoryAsync("", stop);
        Store store = await Store.ReadAsync(file, flushes, stop);
        await MessageServer.RunAsync(
            platform,
            Address,
            async (request, cancellationToken) =>
            {
                string[] parts = Encoding.UTF8.GetString(request.Span).Split('=', 2);
                if (parts is [string key, string text])
                {
                    await store.PutAsync(key, text, cancellationToken);
                }

                return Encoding.UTF8.GetBytes(store.Get(parts[0]));
            },
            stop);
    }

    /// <summary>Sends a request.</summary>
    /// <exception cref="IOException">There was no response, so the outcome of a write is unknown.</exception>
    public static async Task<string> RequestAsync(IPlatform platform, string request, CancellationToken stop)
    {
        using var deadline = Deadline.After(platform.Clock, TimeSpan.FromSeconds(2), stop);
        try
        {
            await using var server = new MessageConnection(await platform.Network.ConnectAsync(Address, deadline.Token));
            return Encoding.UTF8.GetString((await server.RequestAsync(Encoding.UTF8.GetBytes(request), deadline.Token)).Span);
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            throw new IOException("no response within 2 s");
        }
    }
}
