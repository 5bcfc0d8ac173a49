// Each call yields once before it takes effect, which lets Coyote schedule other tasks. A flush can fail or be slow. A power loss keeps the
// names of the last flush of each directory, and of each file either all its writes or the flushed ones. Only the simulator tears a write.

using SimGraph.Runtime.Disk;

namespace SimGraph.Coyote.Platform;

/// <summary>An in-memory disk. Thread-safe.</summary>
internal sealed class CoyoteDisk : IDisk
{
    private readonly object _gate = new();
    private readonly SortedDictionary<string, Content> _files = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, Content> _flushedNames = new(StringComparer.Ordinal);
    private int _openFiles;
    private int _flushesUntilFailure = -1;

    /// <summary>Files that were opened and not disposed.</summary>
    internal int OpenFiles => Volatile.Read(ref _openFiles);

    /// <summary>Whether calls end without yielding. A yield costs a continuation in each async method that awaits the call.</summary>
    internal bool IsInstant { get; set; }

    /// <summary>While it is set, the flush of a file waits for this task before it takes effect.</summary>
    internal Task? FlushDelay { get; set; }

    /// <summary>Gives an empty disk the files that a power loss would leave now. It contains no scheduling point.</summary>
    /// <param name="target">The disk after the power loss.</param>
    /// <param name="keepsWrites">Decides for a file whether its unflushed writes survive.</param>
    /// <returns>Whether a write is lost.</returns>
    internal bool CopyAfterPowerLoss(CoyoteDisk target, Func<bool> keepsWrites)
    {
        bool hasLoss = false;
        foreach ((string path, Content content) in _flushedNames)
        {
            bool isLost = !content.Bytes.AsSpan().SequenceEqual(content.Flushed) && !keepsWrites();
            byte[] bytes = isLost ? content.Flushed : content.Bytes;
            target._files[path] = target._flushedNames[path] = new Content { Bytes = [.. bytes], Flushed = [.. bytes] };
            hasLoss |= isLost;
        }

        return hasLoss;
    }

    /// <summary>Makes one flush fail, after this many have succeeded.</summary>
    internal void FailFlushAfter(int flushes)
    {
        lock (_gate)
        {
            _flushesUntilFailure = flushes;
        }
    }

    public async ValueTask<IFile> OpenAsync(string path, FileOpenMode mode, CancellationToken cancellationToken)
    {
        DiskPath.Check(path);
        if (!IsInstant)
        {
            await Task.Yield();
        }

        lock (_gate)
        {
            bool exists = _files.TryGetValue(path, out Content? content);
            if (exists && mode == FileOpenMode.CreateNew)
            {
                throw new DiskException(DiskError.AlreadyExists, path, "already exists");
            }

            if (!exists && mode == FileOpenMode.Existing)
            {
                throw new DiskException(DiskError.NotFound, path, "does not exist");
            }

            content ??= new Content();
            _files[path] = content;
            _openFiles++;
            return new MemoryFile(this, path, content);
        }
    }

    public async ValueTask<bool> ExistsAsync(string path, CancellationToken cancellationToken)
    {
        if (!IsInstant)
        {
            await Task.Yield();
        }

        lock (_gate)
        {
            return _files.ContainsKey(path);
        }
    }

    public async ValueTask RenameAsync(string source, string target, CancellationToken cancellationToken)
    {
        if (!IsInstant)
        {
            await Task.Yield();
        }

        lock (_gate)
        {
            if (!_files.Remove(source, out Content? content))
            {
                throw new DiskException(DiskError.NotFound, source, "does not exist");
            }

            _files[target] = content;
        }
    }

    public async ValueTask DeleteAsync(string path, CancellationToken cancellationToken)
    {
        if (!IsInstant)
        {
            await Task.Yield();
        }

        lock (_gate)
        {
            _files.Remove(path);
        }
    }

    public async ValueTask<IReadOnlyList<string>> ListAsync(string directory, CancellationToken cancellationToken)
    {
        if (!IsInstant)
        {
            await Task.Yield();
        }

        lock (_gate)
        {
            return [.. _files.Keys.Where(path => DiskPath.DirectoryOf(path) == directory).Select(DiskPath.NameOf)];
        }
    }

    public async ValueTask CreateDirectoryAsync(string directory, CancellationToken cancellationToken)
    {
        if (!IsInstant)
        {
            await Task.Yield();
        }
    }

    public async ValueTask FlushDirectoryAsync(string directory, CancellationToken cancellationToken)
    {
        if (!IsInstant)
        {
            await Task.Yield();
        }

        // Coyote does not switch threads at sorted collections, so this needs no lock, which would be a further step.
        foreach (string path in _flushedNames.Keys.Union(_files.Keys).Where(path => DiskPath.DirectoryOf(path) == directory).ToArray())
        {
            _flushedNames.Remove(path);
            if (_files.TryGetValue(path, out Content? content))
            {
                _flushedNames[path] = content;
            }
        }
    }

    private sealed class Content
    {
        internal byte[] Bytes { get; set; } = [];

        internal byte[] Flushed { get; set; } = [];
    }

    private sealed class MemoryFile(CoyoteDisk disk, string path, Content content) : IFile
    {
        private bool _disposed;

        public string Path => path;

        public long Length
        {
            get
            {
                lock (disk._gate)
                {
                    return content.Bytes.Length;
                }
            }
        }

        public async ValueTask<int> ReadAsync(long offset, Memory<byte> buffer, CancellationToken cancellationToken)
        {
            if (!disk.IsInstant)
            {
                await Task.Yield();
            }

            lock (disk._gate)
            {
                CheckOpen();
                int count = (int)Math.Clamp(content.Bytes.Length - offset, 0, buffer.Length);
                content.Bytes.AsSpan((int)Math.Min(offset, content.Bytes.Length), count).CopyTo(buffer.Span);
                return count;
            }
        }

        public async ValueTask WriteAsync(long offset, ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken)
        {
            if (!disk.IsInstant)
            {
                await Task.Yield();
            }

            lock (disk._gate)
            {
                CheckOpen();
                Resize(Math.Max(content.Bytes.Length, (int)offset + buffer.Length));
                buffer.Span.CopyTo(content.Bytes.AsSpan((int)offset));
            }
        }

        public async ValueTask FlushAsync(CancellationToken cancellationToken)
        {
            if (!disk.IsInstant)
            {
                await Task.Yield();
            }

            if (disk.FlushDelay is { } delay)
            {
                await delay;
            }

            lock (disk._gate)
            {
                CheckOpen();
                if (disk._flushesUntilFailure >= 0 && disk._flushesUntilFailure-- == 0)
                {
                    throw new DiskException(DiskError.InputOutput, path, "the flush failed");
                }

                content.Flushed = [.. content.Bytes];
            }
        }

        public async ValueTask SetLengthAsync(long length, CancellationToken cancellationToken)
        {
            if (!disk.IsInstant)
            {
                await Task.Yield();
            }

            lock (disk._gate)
            {
                CheckOpen();
                Resize((int)length);
            }
        }

        public async ValueTask DisposeAsync()
        {
            if (!disk.IsInstant)
            {
                await Task.Yield();
            }

            lock (disk._gate)
            {
                if (!_disposed)
                {
                    _disposed = true;
                    disk._openFiles--;
                }
            }
        }

        private void Resize(int length)
        {
            byte[] bytes = content.Bytes;
            Array.Resize(ref bytes, length);
            content.Bytes = bytes;
        }

        private void CheckOpen() => ObjectDisposedException.ThrowIf(_disposed, this);
    }
}
