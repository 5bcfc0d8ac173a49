using Microsoft.Win32.SafeHandles;
using SimGraph.Runtime.Disk;

namespace SimGraph.Runtime.Production;

/// <summary>An open file of the operating system, read and written by position.</summary>
/// <remarks>
/// On Unix, .NET implements asynchronous file I/O by blocking another pool thread. A caller that is already on a pool thread blocks that
/// thread instead. The same number of threads wait, and it saves two thread switches, which cost more than a read from the page cache.
/// A call that has begun completes, as in the simulator: it checks its token only at the start, and keeps the handle open until its end.
/// </remarks>
internal sealed class FileSystemFile(
    string path, SafeFileHandle handle, TaskCompletionSource<DiskException> sizeLimit, PendingCalls calls) : IFile
{
    private volatile bool _isDisposed;

    public string Path { get; } = path;

    public long Length
    {
        get
        {
            ThrowIfDisposed();
            try
            {
                return RandomAccess.GetLength(handle);
            }
            catch (Exception failure) when (FileSystemFailure.IsExpected(failure))
            {
                throw FileSystemFailure.Translate(failure, Path, "the length could not be read");
            }
        }
    }

    public async ValueTask<int> ReadAsync(long offset, Memory<byte> buffer, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(offset);
        using Call call = Begin(cancellationToken);
        int total = 0;
        try
        {
            // One call may return fewer bytes than requested, for example after a signal; only 0 means the end of the file.
            while (total < buffer.Length)
            {
                int count = MayBlock
                    ? RandomAccess.Read(handle, buffer.Span[total..], offset + total)
                    : await RandomAccess.ReadAsync(handle, buffer[total..], offset + total, CancellationToken.None);
                if (count == 0)
                {
                    break;
                }

                total += count;
            }
        }
        catch (Exception failure) when (FileSystemFailure.IsExpected(failure))
        {
            throw FileSystemFailure.Translate(failure, Path, $"{buffer.Length} bytes at {offset} could not be read");
        }

        return total;
    }

    public async ValueTask WriteAsync(long offset, ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(offset);
        using Call call = Begin(cancellationToken);
        try
        {
            if (MayBlock)
            {
                RandomAccess.Write(handle, buffer.Span, offset);
            }
            else
            {
                await RandomAccess.WriteAsync(handle, buffer, offset, CancellationToken.None);
            }
        }
        catch (Exception failure) when (IsFailedChange(failure))
        {
            throw TranslateChange(failure, $"{buffer.Length} bytes at {offset} could not be written");
        }
    }

    public async ValueTask FlushAsync(CancellationToken cancellationToken)
    {
        using Call call = Begin(cancellationToken);
        try
        {
            await Task.Run(() => FileSystemFlush.OfFile(handle), CancellationToken.None);
        }
        catch (Exception failure) when (IsFailedChange(failure))
        {
            throw TranslateChange(failure, "the flush failed: what was written since the last one may be lost");
        }
    }

    public async ValueTask WriteDurablyAsync(long offset, ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(offset);
        using Call call = Begin(cancellationToken);
        if (MayBlock)
        {
            WriteDurably(offset, buffer.Span);
        }
        else
        {
            await Task.Run(() => WriteDurably(offset, buffer.Span), CancellationToken.None);
        }
    }

    public async ValueTask SetLengthAsync(long length, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(length);
        using Call call = Begin(cancellationToken);
        try
        {
            await Task.Run(() => RandomAccess.SetLength(handle, length), CancellationToken.None);
        }
        catch (Exception failure) when (IsFailedChange(failure))
        {
            throw TranslateChange(failure, $"the length could not be set to {length}");
        }
    }

    public ValueTask DisposeAsync()
    {
        // The handle is reference-counted, so calls in flight finish before it closes.
        _isDisposed = true;
        handle.Dispose();
        return ValueTask.CompletedTask;
    }

    private static bool MayBlock => Thread.CurrentThread.IsThreadPoolThread;

    private void WriteDurably(long offset, ReadOnlySpan<byte> bytes)
    {
        try
        {
            RandomAccess.Write(handle, bytes, offset);
            FileSystemFlush.OfFile(handle);
        }
        catch (Exception failure) when (IsFailedChange(failure))
        {
            throw TranslateChange(failure, $"{bytes.Length} bytes at {offset} could not be written durably");
        }
    }

    private void ThrowIfDisposed() => ObjectDisposedException.ThrowIf(_isDisposed, this);

    private Call Begin(CancellationToken cancellationToken)
    {
        ThrowIfDisposed();
        cancellationToken.ThrowIfCancellationRequested();
        bool isAdded = false;
        handle.DangerousAddRef(ref isAdded);
        return new Call(handle, calls.Begin(Path));
    }

    private readonly struct Call(SafeFileHandle handle, PendingCalls.Call pending) : IDisposable
    {
        public void Dispose()
        {
            pending.Dispose();
            handle.DangerousRelease();
        }
    }

    private static bool IsFailedChange(Exception failure) =>
        FileSystemFailure.IsExpected(failure) || FileSystemFailure.IsSizeLimit(failure);

    private DiskException TranslateChange(Exception failure, string what)
    {
        if (!FileSystemFailure.IsSizeLimit(failure))
        {
            return FileSystemFailure.Translate(failure, Path, what);
        }

        var tooLarge = new DiskException(
            DiskError.Full, Path, $"{what}: the file has reached the size limit of the process or the file system", failure);
        sizeLimit.TrySetResult(tooLarge);
        return tooLarge;
    }
}
