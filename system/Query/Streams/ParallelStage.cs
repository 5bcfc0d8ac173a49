// Runs a stage on a worker pool and preserves order. A feeder submits each item and enqueues its slot; the stage takes the slots in order
// and awaits each. The queue bounds the work in flight. However the stage ends, it first cancels the submitted work and waits for all of
// it.

using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Query;

/// <summary>Maps a stream with several workers.</summary>
internal sealed class ParallelStage<TIn, TOut>(
    ResultStream<TIn> source, WorkerPool pool, int degree, Func<TIn, CancellationToken, Task<TOut>> function)
{
    public async Task RunAsync(ResultWriter<TOut> writer, CancellationToken cancellation)
    {
        var work = new CancellationTokenSource();

        // Cancelling the stage cancels the work that it waits for.
        using TokenSubscription subscription = cancellation.Subscribe(static state => ((CancellationTokenSource)state!).Cancel(), work);
        ResultStream<Slot> slots;
        try
        {
            slots = ResultStream.Start<Slot>(
                source.Owner, "feed", (feed, stopping) => FeedAsync(feed, work, stopping), source.Options with { Capacity = degree });
        }
        catch (ScopeStoppedException)
        {
            await source.EndAsync();
            throw;
        }

        await Stages.ReadAsync(
            slots,
            async slot =>
            {
                await slot.Work!.Completion;
                await writer.WriteAsync(slot.Result!, cancellation);
            },
            cancellation);
    }

    private async Task FeedAsync(ResultWriter<Slot> feed, CancellationTokenSource work, CancellationToken cancellation)
    {
        // A failing stage also stops its feeder, which must cancel the work too.
        using TokenSubscription subscription = cancellation.Subscribe(static state => ((CancellationTokenSource)state!).Cancel(), work);
        var submitted = new Queue<PoolWork>();
        try
        {
            await Stages.ReadAsync(
                source,
                async item =>
                {
                    var slot = new Slot();
                    slot.Work = await pool.SubmitAsync(async (_, token) => slot.Result = await function(item, token), work.Token);
                    submitted.Enqueue(slot.Work);
                    while (submitted.TryPeek(out PoolWork? first) && first.Completion.IsCompleted)
                    {
                        submitted.Dequeue();
                    }

                    await feed.WriteAsync(slot, cancellation);
                },
                cancellation);
        }
        finally
        {
            await WaitForAsync(submitted);
        }
    }

    private static async Task WaitForAsync(Queue<PoolWork> submitted)
    {
        foreach (PoolWork one in submitted)
        {
            try
            {
                await one.Completion;
            }
#pragma warning disable CA1031 // The stage observes the exception through the slot; only completion matters here.
            catch (Exception)
#pragma warning restore CA1031
            {
            }
        }
    }

    private sealed class Slot
    {
        internal PoolWork? Work { get; set; }

        internal TOut? Result { get; set; }
    }
}
