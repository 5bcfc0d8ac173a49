using SimGraph.Runtime.Concurrency;

namespace SimGraph.Query;

/// <summary>Fork-join on a pool, for callers that are not its workers.</summary>
internal static class PoolFork
{
    /// <summary>
    /// Runs all bodies and returns when none is still running. If one fails, the others are cancelled and its exception is thrown.
    /// </summary>
    public static async Task RunAllAsync(
        WorkerPool pool, IReadOnlyList<Func<PoolWorker, CancellationToken, Task>> bodies, CancellationToken cancellation)
    {
        var stop = new CancellationTokenSource();
        using TokenSubscription subscription = cancellation.Subscribe(static state => ((CancellationTokenSource)state!).Cancel(), stop);
        var ended = new List<Task>(bodies.Count);
        try
        {
            foreach (Func<PoolWorker, CancellationToken, Task> body in bodies)
            {
                PoolWork work = await pool.SubmitAsync(
                    async (worker, token) =>
                    {
                        try
                        {
                            await body(worker, token);
                        }
                        catch
                        {
                            stop.Cancel();
                            throw;
                        }
                    },
                    stop.Token);
                ended.Add(work.Completion);
            }
        }
        catch (Exception exception)
        {
            // The submission was refused or cancelled. Wait for the accepted work first, and prefer its exception if it failed.
            stop.Cancel();
            try
            {
                await Join.AllAsync(ended);
            }
            catch (OperationCanceledException) when (exception is not OperationCanceledException)
            {
            }

            throw;
        }

        await Join.AllAsync(ended);
    }
}
