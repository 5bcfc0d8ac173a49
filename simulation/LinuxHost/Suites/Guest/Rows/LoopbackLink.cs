using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;
using SimGraph.Rules.Rows;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Hosting.Suites.Guest.Rows;

/// <summary>The simulator's own connection to a simulated server. Like a health check, it comes from the server's machine.</summary>
internal sealed class LoopbackLink(HostedProcess process, Machine server, int port) : IServerLink
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private readonly byte[] _buffer = new byte[64 * 1024];
    private byte[] _unsent = [];
    private ReadOnlyMemory<byte> _unread;
    private long _answerBytes;
    private IConnection? _connection;
    private TlsClient? _tls;
    private DatabaseException? _failure;

    public void Send(ReadOnlySpan<byte> bytes)
    {
        _unsent = [.. _unsent, .. _tls is null ? bytes : _tls.Encrypt(bytes)];
        _answerBytes = 0;
    }

    public byte[] Receive(int count) => UnlessBroken(() =>
    {
        _answerBytes += unchecked((uint)count);
        RowBudget.CheckAnswer(_answerBytes);
        byte[] bytes = new byte[count];
        for (Memory<byte> rest = bytes; !rest.IsEmpty;)
        {
            if (_unread.IsEmpty)
            {
                _unread = _tls is null ? Exchange() : _tls.Decrypt(Exchange().Span);
            }

            int length = Math.Min(rest.Length, _unread.Length);
            _unread[..length].CopyTo(rest);
            _unread = _unread[length..];
            rest = rest[length..];
        }

        return bytes;
    });

    public void StartTls() => UnlessBroken(() =>
    {
        _tls = new TlsClient();
        for (ReadOnlyMemory<byte> received = default; !_tls.TryHandshake(received.Span); received = Exchange())
        {
            _unsent = [.. _unsent, .. _tls.TakeOutput()];
        }

        return _tls;
    });

    public void Close()
    {
        _failure ??= new DatabaseException("the connection is closed");
        _tls?.Free();
        _tls = null;

        // The server's program is woken between steps.
        process.StartTimer(TimeSpan.Zero, () => _connection?.Abort());
    }

    // After a failure, the rest of an answer would be taken for the next one.
    private T UnlessBroken<T>(Func<T> work)
    {
        try
        {
            return _failure is null ? work() : throw _failure;
        }
        catch (DatabaseException failure)
        {
            _failure = failure;
            Close();
            throw;
        }
    }

    /// <summary>Sends the waiting bytes, and blocks the calling thread of the process until some bytes arrive.</summary>
    private ReadOnlyMemory<byte> Exchange()
    {
        int? count = null;
        process.Kernel.Run("rows", async _ =>
        {
            count = await ExchangeAsync();
            process.CheckWaits();
        });
        process.WaitUntil(() => count is not null, "the committed rows");
        _unsent = [];
        return count > 0 ? _buffer.AsMemory(0, count.Value) : throw new DatabaseException("its server does not answer")
        {
            Remedy = "Let the server listen on 127.0.0.1 too, and keep it and its sessions running during the request.",
        };
    }

    /// <summary>Returns the number of received bytes, or 0 after a failure.</summary>
    private async Task<int> ExchangeAsync()
    {
        if (!server.IsOn || server.Process is not { } incarnation)
        {
            return 0;
        }

        using var timeout = new CancellationTokenSource(Timeout, process.Platform.Clock);
        try
        {
            if (_connection is null)
            {
                var place = new NetworkAddress(server.Name, port);
                ConnectAttempt attempt = server.World.Network.BeginConnect(incarnation, place, place)!;
                attempt.Route = new TcpRoute(server, MachineAddresses.Loopback, MachineAddresses.Loopback);
                _connection = await attempt.RunAsync(timeout.Token);

                // Pages and event logs must not show the rows that only the simulator reads.
                ((SimulatedConnection)_connection).IsPrivate = true;
            }

            if (_unsent is not [])
            {
                await _connection.WriteAsync(_unsent, timeout.Token);
            }

            return await _connection.ReadAsync(_buffer, timeout.Token);
        }
        catch (Exception failure) when (failure is NetworkException or OperationCanceledException or ObjectDisposedException)
        {
            return 0;
        }
    }
}
