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

    /// <summary>Writes complete lines and makes them durable.</summary>
    public async Task AppendAsync(ReadOnlyMemory<byte> lines)
    {
        await file.WriteAsync(Length, lines, CancellationToken.None);
        await file.FlushAsync(CancellationToken.None);
        Length += lines.Length;
    }

    /// <summary>Durably removes whatever a failed append has left. May be repeated after a failure.</summary>
    public async Task RemoveUnfinishedAsync()
    {
        await file.SetLengthAsync(Length, CancellationToken.None);
        await file.FlushAsync(CancellationToken.None);
    }

    public async ValueTask DisposeAsync() => await file.DisposeAsync();
}
