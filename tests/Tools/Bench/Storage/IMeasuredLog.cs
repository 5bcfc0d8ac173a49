namespace SimGraph.Soak.Tools.Bench.Storage;

/// <summary>An open log under measurement. An append is durable, with the device flushed, when its task completes.</summary>
internal interface IMeasuredLog : IAsyncDisposable
{
    Task AppendAsync(byte[] payload);

    /// <summary>
    /// Appends several copies of a record and makes them durable together. Must not run concurrently with any other append.
    /// </summary>
    Task AppendBatchAsync(byte[] payload, int count);
}
