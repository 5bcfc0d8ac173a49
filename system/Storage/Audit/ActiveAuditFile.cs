using SimGraph.Runtime.Disk;

namespace SimGraph.Storage.Audit;

/// <summary>
/// The file that is being appended to. Not thread-safe. After any failure it is unknown what is durable, so the file must not be used
/// again.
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

    public async ValueTask DisposeAsync() => await file.DisposeAsync();
}
