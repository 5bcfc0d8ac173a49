namespace SimGraph.Replication.Fanout.Following;

/// <summary>A query that waits for the loop.</summary>
internal sealed class ReplicaQuery(ReadOnlyMemory<byte> query)
{
    /// <summary>The encoded query.</summary>
    public ReadOnlyMemory<byte> Query => query;

    /// <summary>Completed by the loop, or cancelled by the caller.</summary>
    public TaskCompletionSource<ReplicaAnswer> Answer { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Tells the caller that the loop has ended without an answer.</summary>
    public void RefuseIfUnanswered()
    {
        if (!Answer.Task.IsCompleted)
        {
            Answer.TrySetException(new ObjectDisposedException(nameof(ReadReplica), "the read replica stopped"));
        }
    }
}
