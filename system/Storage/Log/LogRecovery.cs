namespace SimGraph.Storage.Log;

/// <summary>The contents of a log when it was opened, all of which are durable.</summary>
public sealed record LogRecovery
{
    /// <summary>The newest <see cref="LogBatch.State"/>; null if none was ever appended.</summary>
    public ReadOnlyMemory<byte>? State { get; init; }

    /// <summary>The log begins after this position; (0, 0) if no start was ever appended.</summary>
    public LogPosition Start { get; init; }

    /// <summary>The entries after <see cref="Start"/>, without gaps.</summary>
    public IReadOnlyList<LogEntry> Entries { get; init; } = [];

    /// <summary>Length of the bad tail that this opening has truncated.</summary>
    public long BytesCut { get; init; }

    /// <summary>What this opening or an earlier one may have lost with a bad tail.</summary>
    public TailCut Cut { get; init; }
}
