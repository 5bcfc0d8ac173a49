namespace SimGraph.Storage.Audit;

/// <summary>Reads one log file line by line and verifies the chain as it reads. Owns the handle. Not thread-safe.</summary>
internal sealed class AuditFileReader(AuditLineReader lines, AuditChain chain) : IAsyncDisposable
{
    private AuditRecord? _record;

    /// <summary>The last valid line; available only when <see cref="Lines"/> is not zero.</summary>
    public AuditRecord Record => _record!;

    /// <summary>The bytes of the current line, without the newline; valid until the next move.</summary>
    public ReadOnlyMemory<byte> Line => lines.Line;

    /// <summary>Offset of the current line.</summary>
    public long Offset => lines.Offset;

    /// <summary>Where the next line begins; at a defect, where the bad line begins.</summary>
    public long GoodBytes { get; private set; }

    /// <summary>Number of valid lines read so far.</summary>
    public long Lines { get; private set; }

    /// <summary>The bad line at which reading stopped; null if none was found.</summary>
    public AuditDefect? Defect { get; private set; }

    /// <summary>Moves to the next valid line. Returns false at the end of the file or at a <see cref="Defect"/>.</summary>
    public async ValueTask<bool> MoveNextAsync(CancellationToken cancellationToken)
    {
        if (Defect is not null || !await lines.MoveNextAsync(cancellationToken))
        {
            return false;
        }

        AuditRecord? record = null;
        string? reason = lines.Damage
            ?? AuditLineParser.TryParse(lines.Line.Span, out record)
            ?? chain.TryAdvance(record, isFirstOfFile: Lines == 0);
        if (reason is not null)
        {
            Defect = new AuditDefect(lines.Path, lines.Number, chain.Next, lines.Offset, reason);
            return false;
        }

        _record = record;
        Lines++;
        GoodBytes = lines.NextOffset;
        return true;
    }

    public async ValueTask DisposeAsync() => await lines.DisposeAsync();
}
