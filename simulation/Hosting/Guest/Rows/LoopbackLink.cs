using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Sockets;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Hosting.Guest.Rows;

/// <summary>The simulator's own connection to a simulated server. Like a health check, it comes from the server's machine.</summary>
internal sealed class LoopbackLink(HostedProcess process, Machine server, int port)
{
    public const string Closed = "its server has closed the connection";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private IConnection? _connection;

    public bool HasConnected => _connection is not null;

    /// <summary>Blocks the calling thread of the process during an exchange, which returns its error or null.</summary>
    /// <exception cref="IOException">The exchange or the connection has failed.</exception>
    public void Run(Func<IConnection, CancellationToken, Task<string?>> exchange)
    {
        (bool hasEnded, string? error) = (false, null);
        process.Kernel.Run("rows", async _ =>
        {
            error = await ExchangeAsync(exchange);
            hasEnded = true;
            process.CheckWaits();
        });
        process.WaitUntil(() => hasEnded, "the committed rows");
        if (error is not null)
        {
            throw new IOException(error);
        }
    }

    // The server's program is woken between steps.
    public void Close() => process.StartTimer(TimeSpan.Zero, () => _connection?.Abort());

    private async Task<string?> ExchangeAsync(Func<IConnection, CancellationToken, Task<string?>> exchange)
    {
        if (!server.IsOn || server.Process is not { } incarnation)
        {
            return "its server has stopped";
        }

        using var timeout = new CancellationTokenSource(Patience, process.Platform.Clock);
        try
        {
            if (_connection is null)
            {
                var place = new NetworkAddress(server.Name, port);
                ConnectAttempt attempt = server.World.Network.BeginConnect(incarnation, place, place)!;
                attempt.Route = new TcpRoute(server, MachineAddresses.Loopback, MachineAddresses.Loopback);
                _connection = await attempt.RunAsync(timeout.Token);
            }

            return await exchange(_connection, timeout.Token);
        }
        catch (Exception failure) when (failure is NetworkException or OperationCanceledException or ObjectDisposedException)
        {
            _connection?.Abort();
            return "its server does not answer";
        }
    }
}
