namespace SimGraph.Storage.Lsm;

/// <summary>A batch that a caller waits for. An empty batch only waits for the earlier ones.</summary>
internal sealed class QueuedBatch(WriteBatch batch)
{
    private readonly TaskCompletionSource _done = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public WriteBatch Batch { get; } = batch;

    public Task Done => _done.Task;

    public void Succeed() => _done.TrySetResult();

    public void Fail(Exception exception) => _done.TrySetException(exception);
}
