// Libraries await with ConfigureAwait(false), so they resume on the thread pool if the completing code has a synchronization context, as
// every simulated task does. The stream therefore completes its calls without a context, and the library resumes inline on the same thread.
// The library's next call then arrives without a context too, so the stream restores the caller's context for it.

#pragma warning disable RS0030 // Required to run stream-based libraries in a simulation.

namespace SimGraph.Runtime.Network;

/// <summary>
/// Adapts a connection to a stream, for example for <see cref="StreamReader"/>, a serializer or TLS. Supports only asynchronous I/O, with
/// one reader and one writer at a time. Disposing the stream leaves the connection open.
/// </summary>
/// <param name="connection">The connection.</param>
public sealed class ConnectionStream(IConnection connection) : Stream
{
    private SynchronizationContext? _reader;
    private SynchronizationContext? _writer;

    /// <inheritdoc/>
    public override bool CanRead => true;

    /// <inheritdoc/>
    public override bool CanSeek => false;

    /// <inheritdoc/>
    public override bool CanWrite => true;

    /// <inheritdoc/>
    public override long Length => throw new NotSupportedException();

    /// <inheritdoc/>
    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Reads the available bytes. A zero-byte read returns immediately instead of waiting for data.</summary>
    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        _reader = SynchronizationContext.Current ?? _reader;
        return buffer.IsEmpty ? new(0)
            : _reader is null ? connection.ReadAsync(buffer, cancellationToken)
            : new(CallAsync(_reader, () => connection.ReadAsync(buffer, cancellationToken)));
    }

    /// <inheritdoc/>
    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    /// <inheritdoc/>
    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        _writer = SynchronizationContext.Current ?? _writer;
        return _writer is null ? connection.WriteAsync(buffer, cancellationToken) : new(CallAsync(_writer, async () =>
        {
            await connection.WriteAsync(buffer, cancellationToken);
            return buffer.Length;
        }));
    }

    /// <inheritdoc/>
    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    /// <inheritdoc/>
    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc/>
    public override void Flush()
    {
    }

    /// <inheritdoc/>
    public override int Read(byte[] buffer, int offset, int count) =>
        throw new NotSupportedException("connections are read asynchronously");

    /// <inheritdoc/>
    public override void Write(byte[] buffer, int offset, int count) =>
        throw new NotSupportedException("connections are written asynchronously");

    /// <inheritdoc/>
    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    /// <inheritdoc/>
    public override void SetLength(long value) => throw new NotSupportedException();

    private static Task<int> CallAsync(SynchronizationContext owner, Func<ValueTask<int>> call)
    {
        var result = new TaskCompletionSource<int>();
        In(owner, () => _ = CompleteAsync(call, result));
        return result.Task;
    }

    private static async Task CompleteAsync(Func<ValueTask<int>> call, TaskCompletionSource<int> result)
    {
        try
        {
            int bytes = await call();
            In(null, () => result.SetResult(bytes));
        }
#pragma warning disable CA1031 // Passed on to the caller.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            In(null, () => result.TrySetException(exception));
        }
    }

    private static void In(SynchronizationContext? context, Action action)
    {
        SynchronizationContext? before = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(context);
        try
        {
            action();
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(before);
        }
    }
}
