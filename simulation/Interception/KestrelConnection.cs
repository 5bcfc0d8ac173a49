using System.IO.Pipelines;
using System.Net;
using Microsoft.AspNetCore.Connections;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Interception;

/// <summary>A simulated connection in the form that Kestrel needs: a pipe in each direction, and a token for its end.</summary>
internal sealed class KestrelConnection : DefaultConnectionContext, IDuplexPipe
{
    private readonly IConnection _connection;
    private readonly Pipe _received = new(new PipeOptions(useSynchronizationContext: false));
    private readonly Pipe _sent = new(new PipeOptions(useSynchronizationContext: false));
    private readonly CancellationTokenSource _closed = new();
    private readonly Task _receiving;
    private readonly Task _sending;
    private Exception? _abortReason;

    public KestrelConnection(IConnection connection, string id)
        : base(id)
    {
        (_connection, Transport, ConnectionClosed) = (connection, this, _closed.Token);
        (LocalEndPoint, RemoteEndPoint) = (EndPointOf(connection.LocalAddress), EndPointOf(connection.RemoteAddress));
        (_receiving, _sending) = (ReceiveAsync(), SendAsync());
    }

    public PipeReader Input => _received.Reader;

    public PipeWriter Output => _sent.Writer;

    public override void Abort(ConnectionAbortedException abortReason)
    {
        _abortReason ??= abortReason;
        _connection.Abort();
        _sent.Reader.CancelPendingRead();
    }

    public override async ValueTask DisposeAsync()
    {
        await Input.CompleteAsync();
        await Output.CompleteAsync();
        await _sending;
        await _receiving;
        _closed.Dispose();
        await base.DisposeAsync();
    }

    // Simulated machines have names instead of addresses. Rate limiters and logs need an address that differs between machines.
    private static IPEndPoint EndPointOf(NetworkAddress address)
    {
        ulong hash = StableHash.Of(address.Host);
        return new IPEndPoint(new IPAddress([10, (byte)(hash >> 16), (byte)(hash >> 8), (byte)hash]), address.Port);
    }

    private async Task ReceiveAsync()
    {
        Exception? error = null;
        try
        {
            PipeWriter writer = _received.Writer;
            FlushResult flushed = default;
            while (!flushed.IsCompleted && await _connection.ReadAsync(writer.GetMemory(), CancellationToken.None) is > 0 and int length)
            {
                writer.Advance(length);
                flushed = await writer.FlushAsync();
            }
        }
        catch (Exception failure) when (failure is NetworkException or ObjectDisposedException)
        {
            error = failure is NetworkException { Error: NetworkError.Reset } ? new ConnectionResetException(failure.Message, failure)
                : _abortReason ?? new ConnectionAbortedException(failure.Message, failure);
        }

        await _received.Writer.CompleteAsync(error);
        await _closed.CancelAsync();
    }

    private async Task SendAsync()
    {
        try
        {
            ReadResult read = default;
            while (!read.IsCompleted && !(read = await _sent.Reader.ReadAsync()).IsCanceled)
            {
                // One write, so that the number of packets does not depend on how the pipe has split its buffer.
                await _connection.WriteAsync(System.Buffers.BuffersExtensions.ToArray(read.Buffer), CancellationToken.None);
                _sent.Reader.AdvanceTo(read.Buffer.End);
            }
        }
        catch (Exception failure) when (failure is NetworkException or ObjectDisposedException)
        {
            // The receiving side reports the end of the connection.
        }

        await _sent.Reader.CompleteAsync();
        _connection.CompleteWrites();
        await _connection.DisposeAsync();
        _received.Writer.CancelPendingFlush();
    }
}
