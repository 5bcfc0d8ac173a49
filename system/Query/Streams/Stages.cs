// Each pipeline stage takes ownership of a stream and is itself a stream. Its task reads the upstream stage and always stops it before
// ending. Failures therefore travel downstream with their exception, cancellation and disposal travel upstream, and neither overtakes a
// stage that is still running.

using SimGraph.Runtime.Tasks;

namespace SimGraph.Query;

/// <summary>Pipeline stages. Each takes ownership of its source stream, so only the last stage needs to be disposed.</summary>
public static class Stages
{
    /// <summary>Keeps the results that satisfy a condition.</summary>
    /// <exception cref="ScopeStoppedException">The owner is stopped, and so is the stream.</exception>
    public static ResultStream<T> Filter<T>(this ResultStream<T> source, Func<T, bool> condition)
    {
        ArgumentNullException.ThrowIfNull(source);
        ArgumentNullException.ThrowIfNull(condition);
        return Stage<T, T>(source, "filter", async (item, writer, cancellation) =>
        {
            if (condition(item))
            {
                await writer.WriteAsync(item, cancellation);
            }
        });
    }

    /// <summary>Applies a function to each result.</summary>
    /// <exception cref="ScopeStoppedException">The owner is stopped, and so is the stream.</exception>
    public static ResultStream<TOut> Map<TIn, TOut>(this ResultStream<TIn> source, Func<TIn, TOut> function)
    {
        ArgumentNullException.ThrowIfNull(source);
        ArgumentNullException.ThrowIfNull(function);
        return Stage<TIn, TOut>(source, "map", (item, writer, cancellation) => writer.WriteAsync(function(item), cancellation));
    }

    /// <summary>Applies a function to each result on the workers of a pool, preserving order.</summary>
    /// <param name="source">The source stream, which the stage takes ownership of.</param>
    /// <param name="pool">Runs the function. When it stops, the stream fails or is cancelled.</param>
    /// <param name="degree">The number of results in progress or queued; up to two more may be entering and leaving the stage.</param>
    /// <param name="function">Must end promptly when its token is cancelled.</param>
    /// <exception cref="ScopeStoppedException">The owner is stopped, and so is the stream.</exception>
    public static ResultStream<TOut> MapParallel<TIn, TOut>(
        this ResultStream<TIn> source, WorkerPool pool, int degree, Func<TIn, CancellationToken, Task<TOut>> function)
    {
        ArgumentNullException.ThrowIfNull(source);
        ArgumentNullException.ThrowIfNull(pool);
        ArgumentOutOfRangeException.ThrowIfLessThan(degree, 1);
        ArgumentNullException.ThrowIfNull(function);
        var stage = new ParallelStage<TIn, TOut>(source, pool, degree, function);
        return ResultStream.Start<TOut>(source.Owner, "map-parallel", stage.RunAsync, source.Options);
    }

    /// <summary>Groups the results into batches of a given size. The last batch may be smaller, but is never empty.</summary>
    /// <exception cref="ScopeStoppedException">The owner is stopped, and so is the stream.</exception>
    public static ResultStream<IReadOnlyList<T>> Batch<T>(this ResultStream<T> source, int size)
    {
        ArgumentNullException.ThrowIfNull(source);
        ArgumentOutOfRangeException.ThrowIfLessThan(size, 1);
        return ResultStream.Start<IReadOnlyList<T>>(
            source.Owner,
            "batch",
            async (writer, cancellation) =>
            {
                var batch = new List<T>();
                await ReadAsync(
                    source,
                    async item =>
                    {
                        batch.Add(item);
                        if (batch.Count == size)
                        {
                            await writer.WriteAsync(batch, cancellation);
                            batch = [];
                        }
                    },
                    cancellation);
                if (batch.Count > 0)
                {
                    await writer.WriteAsync(batch, cancellation);
                }
            },
            source.Options);
    }

    /// <summary>Collects all results in memory and disposes the stream.</summary>
    /// <param name="source">The stream to consume.</param>
    /// <param name="itemsMax">The maximum number of results.</param>
    /// <param name="cancellation">Cancels the stream; the call throws after every stage has ended.</param>
    /// <exception cref="QueryLimitException">There are more than <paramref name="itemsMax"/> results.</exception>
    public static async Task<IReadOnlyList<T>> CollectAsync<T>(this ResultStream<T> source, int itemsMax, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(source);
        var items = new List<T>();
        await using (source)
        {
            while (await source.WaitToReadAsync(cancellation))
            {
                while (source.TryRead(out T item))
                {
                    if (items.Count == itemsMax)
                    {
                        throw new QueryLimitException(
                            $"there are more than {itemsMax} results to collect: read the stream, or narrow the query");
                    }

                    items.Add(item);
                }
            }
        }

        return items;
    }

    /// <summary>Counts the results and disposes the stream.</summary>
    /// <param name="source">The stream to consume.</param>
    /// <param name="cancellation">Cancels the stream; the call throws after every stage has ended.</param>
    public static async Task<long> CountAsync<T>(this ResultStream<T> source, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(source);
        long count = 0;
        await using (source)
        {
            while (await source.WaitToReadAsync(cancellation))
            {
                while (source.TryRead(out _))
                {
                    count++;
                }
            }
        }

        return count;
    }

    /// <summary>Reads a stream to its end on behalf of a stage, and always stops it afterwards.</summary>
    internal static async Task ReadAsync<T>(ResultStream<T> source, Func<T, ValueTask> onItem, CancellationToken cancellation)
    {
        try
        {
            while (await source.WaitToReadAsync(cancellation))
            {
                while (source.TryRead(out T item))
                {
                    await onItem(item);
                }
            }
        }
        finally
        {
            await source.EndAsync();
        }
    }

    private static ResultStream<TOut> Stage<TIn, TOut>(
        ResultStream<TIn> source, string name, Func<TIn, ResultWriter<TOut>, CancellationToken, ValueTask> onItem) =>
        ResultStream.Start<TOut>(
            source.Owner,
            name,
            (writer, cancellation) => ReadAsync(source, item => onItem(item, writer, cancellation), cancellation),
            source.Options);
}
