// Reads a log from a given line onward, across plain and compressed files, and verifies every line and the chain. Queries, exports and the
// integrity check all use this loop, so none of them can mistake a damaged log for an intact one.
//
// A scan of a live log sees the lines that were durable when it began. Concurrent rotation and compression do not affect it, and no file is
// removed during the scan: see AuditFolder.

using SimGraph.Runtime.Disk;

namespace SimGraph.Storage.Audit;

/// <summary>One pass over a log. Used once.</summary>
internal sealed class AuditScanner(AuditFolder folder, Func<AuditRecord, ReadOnlyMemory<byte>, ValueTask<bool>>? visit)
{
    private ulong _last;
    private ulong _lastRead;
    private int _files;
    private AuditChain _chain = new(1, null);
    private AuditDefect? _defect;
    private bool _enough;

    /// <summary>
    /// Reads the entire retained log or, if <paramref name="after"/> is nonzero, starts at the file that holds the line after it.
    /// </summary>
    public async Task<AuditVerification> ScanAsync(ulong after, CancellationToken cancellationToken)
    {
        folder.BeginScan();
        try
        {
            return await ScanPinnedAsync(after, cancellationToken);
        }
        finally
        {
            folder.EndScan();
        }
    }

    private async Task<AuditVerification> ScanPinnedAsync(ulong after, CancellationToken cancellationToken)
    {
        _last = folder.LastSequence;
        AuditAnchor anchor = folder.Anchor;
        ulong begin = after == 0 ? anchor.Sequence : folder.FirstOfFileWith(after == ulong.MaxValue ? after : after + 1);
        _chain = new AuditChain(begin, begin == anchor.Sequence ? anchor.Previous : null);
        _lastRead = begin - 1;
        ulong position = begin;
        while (!_enough && _defect is null && _chain.Next <= _last)
        {
            if (await OpenNextAsync(position, cancellationToken) is not ({ } file, { } lines))
            {
                _defect ??= FindMissingEnd();
                break;
            }

            await using var reader = new AuditFileReader(lines, _chain);
            position = file.First + 1;
            _files++;
            if (file.First == _chain.Next)
            {
                await ReadAsync(reader, cancellationToken);
            }
            else
            {
                _defect = new AuditDefect(folder.PathOf(file), 1, _chain.Next, 0, Gap(file.First));
            }
        }

        return new AuditVerification
        {
            FirstSequence = begin,
            LastSequence = _lastRead,
            LastHash = _chain.Previous ?? AuditFormat.Genesis,
            Files = _files,
            FirstBad = _defect,
        };
    }

    private async Task<(AuditFile File, AuditLineReader Lines)?> OpenNextAsync(ulong from, CancellationToken cancellationToken)
    {
        try
        {
            return await folder.OpenNextAsync(from, cancellationToken);
        }
        catch (DiskException exception) when (exception.Error == DiskError.NotFound)
        {
            _defect = new AuditDefect(exception.Path, 1, _chain.Next, 0, "the file is missing");
            return null;
        }
    }

    private async Task ReadAsync(AuditFileReader reader, CancellationToken cancellationToken)
    {
        while (_chain.Next <= _last && await reader.MoveNextAsync(cancellationToken))
        {
            _lastRead = reader.Record.Sequence;
            if (visit is not null && !await visit(reader.Record, reader.Line))
            {
                _enough = true;
                return;
            }
        }

        _defect = reader.Defect;
    }

    private AuditDefect? FindMissingEnd() =>
        _last != ulong.MaxValue ? new AuditDefect(folder.Directory, 1, _chain.Next, 0, $"events {_chain.Next} to {_last} are missing")
        : _files == 0 && _chain.Next > 1
            ? new AuditDefect(folder.AnchorPath, 1, _chain.Next, 0, "the chain continues after the anchor, but none of its files exists")
        : null;

    private string Gap(ulong first) => first > _chain.Next
        ? $"events {_chain.Next} to {first - 1} are missing before this file"
        : $"this file begins with event {first}, but the files before it end with event {_chain.Next - 1}";
}
