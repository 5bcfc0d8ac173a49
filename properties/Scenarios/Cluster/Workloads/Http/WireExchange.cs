using System.Text;
using SimGraph.Http;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Probes;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>A request received over a simulated connection. The end of the connection means that the client has disconnected.</summary>
#pragma warning disable CA1001 // The source holds no timer and no handle.
internal sealed class WireExchange(
    IProbes probes, IConnection connection, MessageConnection messages, string method, string target, string headers, ServerSilence silence)
    : IHttpExchange
#pragma warning restore CA1001
{
    private readonly CancellationTokenSource _aborted = new();
    private readonly Mailbox<ReadOnlyMemory<byte>> _body = new(1);
    private ReadOnlyMemory<byte>? _upload;
    private bool _hasBegun;
    private bool _isStreaming;
    private bool _hasEnded;
    private long? _bytesLeft;

    public string Method => method;

    public string Target => target;

    public string Client => connection.RemoteAddress.Host;

    public CancellationToken Aborted => _aborted.Token;

    /// <summary>Checks the body of a stream, if the request asks a member for its changes.</summary>
    public HeartbeatCheck? Heartbeats { get; init; }

    /// <summary>True when the response must not appear complete.</summary>
    public bool IsCut { get; private set; }

    /// <summary>The probe at the head of a streamed response, after which the status can no longer report a failure.</summary>
    public static string StreamProbeOf(string route) => $"http.streaming-{route}";

    public string? Header(string name) =>
        headers.Split('\n').Select(static header => header.Split(": ")).FirstOrDefault(header => header[0] == name)?[1];

    /// <summary>Signals that the client can no longer be reached.</summary>
    public void HangUp()
    {
        silence.End();
        _aborted.Cancel();
    }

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
        if (!_body.TryReceive(out ReadOnlyMemory<byte> body))
        {
            throw new OperationCanceledException("the client is gone");
        }

        return body.Length <= bytesMax ? body : default(ReadOnlyMemory<byte>?);
    }

    /// <summary>Returns the body in up to three parts.</summary>
    public async ValueTask<ReadOnlyMemory<byte>> ReadBodyPartAsync(long offset, CancellationToken cancellationToken)
    {
        ReadOnlyMemory<byte> body = (_upload ??= await ReadBodyAsync(int.MaxValue, cancellationToken))!.Value;
        return body.Slice((int)offset, Math.Min(body.Length - (int)offset, 1 + (body.Length / 3)));
    }

    public async ValueTask BeginAsync(HttpHead head, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Invariant.Check(!_hasBegun, "an answer begins once");
        _hasBegun = true;
        _bytesLeft = method == "HEAD" ? null : head.Length;
        if (head is { Status: 200, Length: null } && method != "HEAD")
        {
            _isStreaming = true;
            probes.Reachable(StreamProbeOf(HttpRequest.RouteOf(target)));
        }

        try
        {
            string index = head.Headers.FirstOrDefault(static header => header.Key == "SimGraph-Index").Value ?? "0";
            await SendAsync(Encoding.UTF8.GetBytes($"{head.Status} {index}"), cancellationToken);
        }
        catch (OperationCanceledException)
        {
            // Part of the status may be in flight, so no other response can follow.
            Cut();
            HangUp();
            throw;
        }
    }

    /// <summary>A response with a length is complete with its last byte, whatever the service still does afterwards.</summary>
    public async ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        (_isStreaming ? Heartbeats : null)?.Sends(bytes.Span);
        await SendAsync(bytes, cancellationToken);
        _bytesLeft -= bytes.Length;
        if (_bytesLeft == 0 && !_hasEnded)
        {
            _hasEnded = true;
            await SendAsync(HttpCaller.EndOfAnswer, cancellationToken);
        }
    }

    /// <summary>Completes the response after the service has returned.</summary>
    public async Task EndAsync(CancellationToken cancellationToken)
    {
        silence.End();
        if (!_hasEnded)
        {
            await messages.SendAsync(HttpCaller.EndOfAnswer, cancellationToken);
        }

        connection.CompleteWrites();
    }

    public void Cut()
    {
        silence.End();
        IsCut = true;
        connection.Abort();
    }

    private async ValueTask SendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        try
        {
            silence.End();
            await messages.SendAsync(bytes, cancellationToken);
            silence.Begin();
            probes.Sometimes(_isStreaming, "http.stream.step");
        }
        catch (NetworkException exception)
        {
            Cut();
            throw new OperationCanceledException("the client is gone", exception);
        }
    }
}
