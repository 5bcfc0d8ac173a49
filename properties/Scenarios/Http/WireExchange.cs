using System.Text;
using SimGraph.Http;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;

namespace SimGraph.Properties.Http;

/// <summary>A request received over a simulated connection. The end of the connection means that the client has disconnected.</summary>
#pragma warning disable CA1001 // The source holds no timer and no handle.
internal sealed class WireExchange(IConnection connection, MessageConnection messages, string method, string target, string headers)
    : IHttpExchange
#pragma warning restore CA1001
{
    private readonly CancellationTokenSource _aborted = new();
    private readonly Mailbox<ReadOnlyMemory<byte>> _body = new(1);
    private bool _hasBegun;

    public string Method => method;

    public string Target => target;

    public string Client => connection.RemoteAddress.Host;

    public CancellationToken Aborted => _aborted.Token;

    /// <summary>True when the response must not appear complete.</summary>
    public bool IsCut { get; private set; }

    public string? Header(string name) =>
        headers.Split('\n').Select(static header => header.Split(": ")).FirstOrDefault(header => header[0] == name)?[1];

    /// <summary>Signals that the client can no longer be reached.</summary>
    public void HangUp() => _aborted.Cancel();

    /// <summary>Receives the body, and then waits for the end of the connection.</summary>
    public async Task ReceiveAsync(CancellationToken cancellation)
    {
        try
        {
            if (await messages.ReceiveAsync(cancellation) is { } body)
            {
                _body.TryPost(body);
                await connection.ReadAsync(new byte[1], cancellation);
            }
        }
        catch (Exception exception) when (exception is NetworkException or ObjectDisposedException)
        {
            // A failure also ends the connection.
        }

        HangUp();
    }

    public async ValueTask<ReadOnlyMemory<byte>?> ReadBodyAsync(int bytesMax, CancellationToken cancellationToken)
    {
        await _body.WaitToReceiveAsync(cancellationToken);
        return _body.TryReceive(out ReadOnlyMemory<byte> body)
            ? body
            : throw new OperationCanceledException("the client is gone");
    }

    public async ValueTask BeginAsync(HttpHead head, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Invariant.Check(!_hasBegun, "an answer begins once");
        _hasBegun = true;
        try
        {
            await WriteAsync(Encoding.UTF8.GetBytes($"{head.Status}"), cancellationToken);
        }
        catch (OperationCanceledException)
        {
            // Part of the status may be in flight, so no other response can follow.
            Cut();
            HangUp();
            throw;
        }
    }

    public async ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        try
        {
            await messages.SendAsync(bytes, cancellationToken);
        }
        catch (NetworkException exception)
        {
            Cut();
            throw new OperationCanceledException("the client is gone", exception);
        }
    }

    public void Cut()
    {
        IsCut = true;
        connection.Abort();
    }
}
