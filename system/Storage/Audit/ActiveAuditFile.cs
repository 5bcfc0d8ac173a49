using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;

namespace SimGraph.Storage.Audit;

/// <summary>
/// The file that is being appended to. Not thread-safe. After any failure it is unknown what follows its durable lines, so nothing more
/// may be appended.
/// </summary>
internal sealed class ActiveAuditFile(IFile file, ulong first, long length, DateTimeOffset firstTime, long openedAt) : IAsyncDisposable
{
    public static ActiveAuditFile Begin(IFile file, ulong first, DateTimeOffset firstTime, long openedAt) =>
        new(file, first, 0, firstTime, openedAt);

    /// <summary>Sequence number of the file's first line.</summary>
    public ulong First { get; } = first;

    public long Length { get; private set; } = length;

    /// <summary>Time of the file's first line.</summary>
    public DateTimeOffset FirstTime { get; } = firstTime;

    /// <summary>Monotonic timestamp at which this process started writing to the file.</summary>
    public long OpenedAt { get; } = openedAt;

    /// <summary>Writes complete lines and makes them durable, under the name of the file.</summary>
    public async Task AppendAsync(IDisk disk, ReadOnlyMemory<byte> lines, CancellationToken stopping)
    {
        // The write would fill the gap with zeros, after which the length looks right.
        if (file.Length < Length)
        {
            throw new DiskException(DiskError.NotFound, file.Path, "another program has truncated the file");
        }

        await file.WriteAsync(Length, lines, Uninterrupted.Token);
        await file.FlushAsync(Uninterrupted.Token);
        await RequireNameAsync(disk, Length + lines.Length, stopping);
        Length += lines.Length;
    }

    /// <summary>Durably removes whatever a failed append has left. May be repeated after a failure.</summary>
    public async Task RemoveUnfinishedAsync()
    {
        await file.SetLengthAsync(Math.Min(Length, file.Length), Uninterrupted.Token);
        await file.FlushAsync(Uninterrupted.Token);
    }

    public async ValueTask DisposeAsync() => await file.DisposeAsync();

    /// <summary>A handle stays writable after another program has deleted, moved or replaced its file, but no reader finds it.</summary>
    private async Task RequireNameAsync(IDisk disk, long expectedLength, CancellationToken stopping)
    {
        try
        {
            await using IFile named = await disk.OpenAsync(file.Path, FileOpenMode.Existing, stopping);
            if (named.Length != expectedLength)
            {
                throw new DiskException(DiskError.NotFound, file.Path, "another program has replaced or changed the file");
            }
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            // A stop waits for no read. Its seal reveals a lost file at the next start.
        }
    }
}
