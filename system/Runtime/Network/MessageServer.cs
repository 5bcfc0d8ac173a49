using SimGraph.Runtime.Tasks;

namespace SimGraph.Runtime.Network;

/// <summary>Serves requests that arrive as messages (<see cref="MessageConnection"/>), with one task per connection.</summary>
public static class MessageServer
{
    /// <summary>Serves until it is stopped, and leaves no task or connection open.</summary>
    /// <param name="platform">The machine's platform.</param>
    /// <param name="address">The address to listen on.</param>
    /// <param name="answer">
    /// Handles a request. Requests on one connection are sequential; those on different connections are concurrent. An <see
    /// cref="IOException"/> closes the connection without a response; any other exception fails the task, as in every <see
    /// cref="TaskScope"/>.
    /// </param>
    /// <param name="stop">Stops the server and cancels requests in progress.</param>
    /// <exception cref="NetworkException">The address cannot be listened on.</exception>
    public static async Task RunAsync(
        IPlatform platform, NetworkAddress address, Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask<ReadOnlyMemory<byte>>> answer,
        CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(answer);
        await using IListener listener = await platform.Network.ListenAsync(address, stop);
        await using var sessions = new TaskScope(platform.Tasks, "messages");
        try
        {
            while (true)
            {
                IConnection connection = await listener.AcceptAsync(stop);
                sessions.Run("session", stopping => ServeAsync(new MessageConnection(connection), answer, stopping));
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The scope waits for the sessions, and then the listener closes.
        }
    }

    private static async Task ServeAsync(
        MessageConnection connection, Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask<ReadOnlyMemory<byte>>> answer,
        CancellationToken stop)
    {
        await using MessageConnection owned = connection;
        try
        {
            while (await connection.ReceiveAsync(stop) is { } request)
            {
                await connection.SendAsync(await answer(request, stop), stop);
            }
        }
        catch (IOException)
        {
            // The client disconnected or the disk failed. The client does not learn whether its request took effect.
        }
    }
}
