// Implements the IConnection contract over TLS. A cancelled read loses nothing: the underlying stream read continues, and the next read
// takes its result. A half-close sends close_notify and then half-closes the inner connection. An abort aborts the inner connection, so the
// peer sees a reset.

using System.Net.Security;
using SimGraph.Runtime.Network;

namespace SimGraph.Runtime.Production.Tls;

/// <summary>A TLS connection that has completed its handshake. Owns the inner connection and the stream.</summary>
internal sealed class TlsConnection(IConnection inner, SslStream stream) : IConnection
{
    // The maximum TLS record size; a read returns at most one record.
    private const int RecordBytesMax = 16 * 1024;

    // Enough time to send close_notify unless the kernel's buffer is full, in which case the peer does not get it.
    private static readonly TimeSpan FarewellTimeout = TimeSpan.FromMilliseconds(100);

    private readonly byte[] _received = new byte[RecordBytesMax];
    private readonly object _gate = new();
    private int _start;
    private int _end;
    private Task<int>? _reading;
    private Task? _closeNotify;
    private bool _isWriting;
    private bool _writesCompleted;
    private int _closed;

    public NetworkAddress LocalAddress => inner.LocalAddress;

    public NetworkAddress RemoteAddress => inner.RemoteAddress;

    public async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        if (buffer.IsEmpty)
        {
            throw new ArgumentException("a read of no bytes cannot tell data from the end of the stream", nameof(buffer));
        }

        cancellationToken.ThrowIfCancellationRequested();
        if (_start == _end && await FillAsync(cancellationToken) == 0)
        {
            return 0;
        }

        int count = Math.Min(buffer.Length, _end - _start);
        _received.AsMemory(_start, count).CopyTo(buffer);
        _start += count;
        return count;
    }

    public async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            if (_writesCompleted)
            {
                throw new NetworkException(NetworkError.Aborted, $"write to {RemoteAddress}: the writes of this end are completed");
            }

            _isWriting = true;
        }

        try
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (Volatile.Read(ref _closed) != 0)
            {
                throw ClosedHere("write to", cause: null);
            }

            if (!buffer.IsEmpty)
            {
                await stream.WriteAsync(buffer, cancellationToken);
            }
        }
        catch (OperationCanceledException)
        {
            Abort();
            throw;
        }
        catch (Exception failure) when (IsOfConnection(failure))
        {
            throw Failed("write to", failure);
        }
        finally
        {
            lock (_gate)
            {
                _isWriting = false;
            }
        }
    }

    public void CompleteWrites()
    {
        lock (_gate)
        {
            if (_writesCompleted)
            {
                return;
            }

            _writesCompleted = true;
            _closeNotify = SendCloseNotifyAsync();
        }
    }

    public void Abort()
    {
        Interlocked.Exchange(ref _closed, 1);
        inner.Abort();
    }

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _closed, 1) == 0)
        {
            if (HasUnread)
            {
                // Reset, as the kernel does, so that the peer does not assume its data was read.
                inner.Abort();
            }
            else
            {
                CompleteIfIdle();
                await EndOfAsync(_closeNotify, FarewellTimeout);
            }
        }

        await inner.DisposeAsync();

        // The inner connection is closed, so these waits cannot block.
        await EndOfAsync(_closeNotify, Timeout.InfiniteTimeSpan);
        await EndOfAsync(_reading, Timeout.InfiniteTimeSpan);
        bool isWriting;
        lock (_gate)
        {
            isWriting = _isWriting;
        }

        if (!isWriting)
        {
            await stream.DisposeAsync();
        }
    }

    private bool HasUnread => _end > _start || _reading is { IsCompletedSuccessfully: true, Result: > 0 };

    private async Task<int> FillAsync(CancellationToken cancellationToken)
    {
        Task<int> reading = _reading ??= ReadRecordAsync();
        try
        {
            int count = await reading.WaitAsync(cancellationToken);
            (_start, _end, _reading) = (0, count, null);
            return count;
        }
        catch (Exception failure) when (IsOfConnection(failure))
        {
            throw Failed("read from", failure);
        }
    }

    // Async so that a disposed stream's synchronous exception is captured in the task.
    private async Task<int> ReadRecordAsync() => await stream.ReadAsync(_received, CancellationToken.None);

    private void CompleteIfIdle()
    {
        lock (_gate)
        {
            if (_isWriting || _writesCompleted)
            {
                return;
            }

            _writesCompleted = true;
            _closeNotify = SendCloseNotifyAsync();
        }
    }

    private async Task SendCloseNotifyAsync()
    {
        try
        {
            await stream.ShutdownAsync();
        }
        catch (Exception failure) when (IsOfConnection(failure))
        {
            // Already reset or closed; the next read reports it.
        }

        inner.CompleteWrites();
    }

    private static async Task EndOfAsync(Task? task, TimeSpan timeout)
    {
        if (task is null)
        {
            return;
        }

        try
        {
            await task.WaitAsync(timeout);
        }
        catch (Exception failure) when (failure is TimeoutException || IsOfConnection(failure))
        {
            // The failure was already reported to the original caller, or that caller is no longer waiting.
        }
    }

    private static bool IsOfConnection(Exception exception) =>
        exception is IOException or ObjectDisposedException or InvalidOperationException;

    private NetworkException Failed(string action, Exception cause) =>
        Volatile.Read(ref _closed) != 0 ? ClosedHere(action, cause)
        : cause as NetworkException ?? new NetworkException(NetworkError.Reset, $"{action} {RemoteAddress}: {cause.Message}", cause);

    private NetworkException ClosedHere(string action, Exception? cause) =>
        new(NetworkError.Aborted, $"{action} {RemoteAddress}: the connection was closed by this end", cause);
}
