using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using SimGraph.Storage.Budgets;

namespace SimGraph.Server.Http;

/// <summary>
/// The input of one HTTP/1.1 connection. What Kestrel examines after the end of a body is the next request's head. The connection is
/// charged for its longest head, and is closed if there is no memory for that.
/// </summary>
internal sealed class RequestHeads(ConnectionContext connection, MemoryBudget budget, MemoryLease memory) : PipeReader, IDuplexPipe
{
    /// <summary>The size that is not charged, so that usual requests are never refused.</summary>
    private const int OwnBytes = 4096;

    /// <summary>The bytes themselves, several copies in UTF-16, and an error message that quotes them.</summary>
    private const int CostPerByte = 16;

    private const long Unknown = long.MaxValue;

    private readonly PipeReader _input = connection.Transport.Input;
    private ReadOnlySequence<byte> _buffer;
    private long _consumed;
    private long _headStart;
    private volatile bool _isRefused;

    public PipeReader Input => this;

    public PipeWriter Output { get; } = connection.Transport.Output;

    /// <summary>Serves a request whose head has just been consumed, unless that head was refused.</summary>
    public Task ServeAsync(HttpContext context, RequestDelegate serve)
    {
        if (_isRefused)
        {
            return Task.CompletedTask;
        }

        // Idle connections must not keep all the memory from others.
        if (memory.Bytes > 0 && budget.Used > budget.LeaseBytesMax / 2)
        {
            context.Response.Headers.Connection = "close";
        }

        if (context.Request.Headers.TransferEncoding.Count > 0)
        {
            Volatile.Write(ref _headStart, Unknown);
            context.Response.OnStarting(() => EndChunkedBodyAsync(context));
        }
        else
        {
            Volatile.Write(ref _headStart, _consumed + Math.Min(context.Request.ContentLength ?? 0, Unknown - _consumed));
        }

        return serve(context);
    }

    public override async ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default)
    {
        ReadResult result = await _input.ReadAsync(cancellationToken);
        _buffer = result.Buffer;
        return result;
    }

    public override bool TryRead(out ReadResult result)
    {
        bool hasRead = _input.TryRead(out result);
        _buffer = hasRead ? result.Buffer : _buffer;
        return hasRead;
    }

    public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
    {
        long headBytes = Math.Max(0, _consumed + _buffer.Slice(0, examined).Length - Volatile.Read(ref _headStart));
        Volatile.Write(ref _consumed, _consumed + _buffer.Slice(0, consumed).Length);
        _input.AdvanceTo(consumed, examined);
        long missing = (CostPerByte * (headBytes - OwnBytes)) - memory.Bytes;
        if (missing > 0 && !memory.TryReserve(missing))
        {
            _isRefused = true;
            connection.Abort(new ConnectionAbortedException("there is no memory for a long request line or long headers"));
        }
    }

    public override void CancelPendingRead() => _input.CancelPendingRead();

    public override void Complete(Exception? exception = null) => _input.Complete(exception);

    // Kestrel skips an unread body by itself, and does not report where it ends.
    private Task EndChunkedBodyAsync(HttpContext context)
    {
        if (context.Request.CheckTrailersAvailable())
        {
            Volatile.Write(ref _headStart, Volatile.Read(ref _consumed));
        }
        else
        {
            context.Response.Headers.Connection = "close";
        }

        return Task.CompletedTask;
    }
}
