namespace SimGraph.Storage.Audit;

/// <summary>The result of an integrity check.</summary>
public sealed record AuditVerification
{
    /// <summary>Sequence number of the first retained line; 1 unless retention has removed lines.</summary>
    public required ulong FirstSequence { get; init; }

    /// <summary>Sequence number of the last valid line read; <see cref="FirstSequence"/> - 1 if there is none.</summary>
    public required ulong LastSequence { get; init; }

    /// <summary>Hash of the last valid line.</summary>
    public required string LastHash { get; init; }

    /// <summary>Number of files read, including the damaged one.</summary>
    public required int Files { get; init; }

    /// <summary>The first bad line, at which the check stopped; null if there is none.</summary>
    public required AuditDefect? FirstBad { get; init; }

    /// <summary>True if every line is intact and chained to the previous one.</summary>
    public bool IsSound => FirstBad is null;
}
