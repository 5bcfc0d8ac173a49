// The file that holds the log's DurableMark. It is separate from the segments, so that one bad block or a truncated segment cannot destroy
// both a record and the proof that the record was durable. Source: Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage"
// (FAST 2018).
//
// The mark fits into one sector, and is overwritten in place. It may lag behind the log, but is never ahead of it. The next sector holds a
// copy that moves with every batch and is not flushed, which costs next to nothing. It outlasts the process, but maybe not a power loss.

using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;

namespace SimGraph.Storage.Log;

/// <summary>Reads and writes <c>wal.mark</c>. One caller at a time.</summary>
internal sealed class MarkFile(IDisk disk, string directory) : IAsyncDisposable
{
    public const string Name = "wal.mark";
    private const int CopyOffset = 512;
    private IFile? _file;

    public string Path { get; } = DiskPath.Join(directory, Name);

    /// <summary>The mark that was read or written last; the default if the file is missing or damaged.</summary>
    public DurableMark Mark { get; private set; }

    /// <summary>The further of the two marks that <see cref="ReadAsync"/> has found. Only its position counts.</summary>
    public DurableMark Furthest { get; private set; }

    /// <summary>Whether <see cref="ReadAsync"/> has found a file without a valid mark.</summary>
    public bool WasDamaged { get; private set; }

    /// <summary>Reads the file, which must exist.</summary>
    public async Task ReadAsync(CancellationToken cancellationToken)
    {
        _file = await disk.OpenAsync(Path, FileOpenMode.Existing, cancellationToken);
        byte[] bytes = new byte[CopyOffset + DurableMark.Bytes];
        int count = await _file.ReadAsync(0, bytes, cancellationToken);
        DurableMark? mark = DurableMark.TryDecode(bytes.AsSpan(0, count), Path);
        Mark = mark ?? default;
        WasDamaged = mark is null;
        DurableMark copy = DurableMark.TryDecode(bytes.AsSpan(CopyOffset), Path) ?? default;
        Furthest = copy.IsAfter(Mark.Sequence, Mark.Offset) ? copy : Mark;
    }

    /// <summary>Moves the copy to a position that is durable in the log. <see cref="WriteAsync"/> must have succeeded before.</summary>
    public async ValueTask WriteCopyAsync(ulong sequence, long offset)
    {
        try
        {
            await _file!.WriteAsync(CopyOffset, (Mark with { Sequence = sequence, Offset = offset }).Encode(), Uninterrupted.Token);
        }
        catch (DiskException exception) when (exception.Error == DiskError.Full)
        {
            // The batch is durable, and a copy that is incomplete is ignored.
        }
    }

    /// <summary>Makes the mark durable, and creates the file if necessary.</summary>
    public async Task WriteAsync(DurableMark mark, CancellationToken cancellationToken)
    {
        // The file gets content only once its name is durable. So an empty file may remain from a failed flush of the folder, which no
        // later flush repairs.
        if (_file is { Length: 0 })
        {
            await _file.DisposeAsync();
            _file = null;
            await disk.DeleteAsync(Path, cancellationToken);
        }

        bool isCreated = _file is null;
        _file ??= await disk.OpenAsync(Path, FileOpenMode.CreateNew, cancellationToken);
        try
        {
            if (isCreated)
            {
                await disk.FlushDirectoryAsync(directory, cancellationToken);
            }

            await _file.WriteDurablyAsync(0, mark.Encode(), cancellationToken);
        }
        catch (DiskException exception) when (exception.Error == DiskError.Full && isCreated && !WasDamaged)
        {
            // If the file stayed without content, the next start would take it for a damaged mark, which counts as a cut.
            await disk.DeleteAsync(Path, Uninterrupted.Token);
            await disk.FlushDirectoryAsync(directory, Uninterrupted.Token);
            throw;
        }
        catch (DiskException exception) when (exception.Error == DiskError.Full && Mark != default)
        {
            // A part of the new mark would look like damage too. The old one is still true, because a mark may lag.
            await _file.WriteDurablyAsync(0, Mark.Encode(), Uninterrupted.Token);
            throw;
        }

        Mark = mark;
    }

    public async ValueTask DisposeAsync()
    {
        if (_file is not null)
        {
            await _file.DisposeAsync();
        }
    }
}
