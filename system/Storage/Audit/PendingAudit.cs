namespace SimGraph.Storage.Audit;

/// <summary>A request that a caller waits for: an event to make durable or, without a body, a rotation.</summary>
internal sealed class PendingAudit(byte[]? body, DateTimeOffset time)
{
    private readonly TaskCompletionSource<AuditPosition> _done = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Null for a rotation.</summary>
    public byte[]? Body { get; } = body;

    public DateTimeOffset Time { get; } = time;

    /// <summary>Position of the event's line; set when the line is encoded.</summary>
    public AuditPosition Position { get; set; }

    /// <summary>Upper bound on the size of the event's line.</summary>
    public int Bytes => Body is null ? 0 : Body.Length + AuditLineEncoder.OverheadBytes;

    public Task<AuditPosition> Completion => _done.Task;

    public void Succeed() => _done.TrySetResult(Position);

    /// <summary>True if its caller does not wait for it. Its completion then only means that the writer has dealt with it.</summary>
    public bool IsDeferred { get; init; }

    public void Fail(Exception exception) => _ = IsDeferred ? _done.TrySetResult(default) : _done.TrySetException(exception);
}
