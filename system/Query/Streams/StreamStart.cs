using SimGraph.Runtime.Tasks;

namespace SimGraph.Query;

/// <summary>Starts streams.</summary>
public static class ResultStream
{
    /// <summary>Starts a producer.</summary>
    /// <param name="owner">The parent scope. Stopping it ends the stream, and the reader observes a cancellation.</param>
    /// <param name="name">Names the stream in reports.</param>
    /// <param name="producer">Writes all results and returns. Its token is cancelled when they are no longer needed.</param>
    /// <param name="options">The limits of the stream.</param>
    /// <exception cref="ScopeStoppedException">The owner is stopped.</exception>
    public static ResultStream<T> Start<T>(
        TaskScope owner, string name, Func<ResultWriter<T>, CancellationToken, Task> producer, StreamOptions options)
    {
        ArgumentNullException.ThrowIfNull(owner);
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentNullException.ThrowIfNull(producer);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        var stream = new ResultStream<T>(owner, name, options);
        stream.Begin(producer);
        return stream;
    }
}
