namespace SimGraph.Storage.Audit;

/// <summary>One line of the log, read back.</summary>
public sealed record AuditRecord
{
    /// <summary>The sequence number, which defines the order of events.</summary>
    public required ulong Sequence { get; init; }

    /// <summary>Sequence number of the first line of the batch in which this line became durable.</summary>
    public required ulong Batch { get; init; }

    /// <summary>Wall-clock time (UTC) at which the event was accepted. It does not determine the order.</summary>
    public required DateTimeOffset Time { get; init; }

    public required AuditSeverity Severity { get; init; }

    public required string Actor { get; init; }

    public required string Action { get; init; }

    /// <summary>The target of the action.</summary>
    public required string Resource { get; init; }

    public required AuditOutcome Outcome { get; init; }

    /// <summary>Additional data, in ascending ordinal order of the names.</summary>
    public required IReadOnlyList<KeyValuePair<string, string>> Details { get; init; }

    /// <summary>Hash of the line before; 64 zeros for line 1.</summary>
    public required string Previous { get; init; }

    /// <summary>Hash of this line.</summary>
    public required string Hash { get; init; }
}
