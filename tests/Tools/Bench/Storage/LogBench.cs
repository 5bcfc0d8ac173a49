// All logs get the same bytes and the same durability: the device is flushed before an append completes. The batch and multi-writer
// workloads show how much group commit gains from each flush.

namespace SimGraph.Soak.Tools.Bench.Storage;

/// <summary>Measures logs in three workloads.</summary>
internal sealed class LogBench(StorageBenchOptions options, StorageFolders folders, CancellationToken abort)
{
    public const int RecordBytes = 1024;
    public const int BatchRecords = 64;
    public const int Writers = 64;

    /// <summary>One writer, one record, one flush.</summary>
    public Task<IReadOnlyList<MeasuredRate>> SingleAsync(IReadOnlyList<LogContender> logs) =>
        MeasureAsync(logs, async (_, log, payload, slice) =>
        {
            long appends = 0;
            for (; slice.HasTimeLeft; appends++)
            {
                await log.AppendAsync(payload);
            }

            return appends;
        });

    /// <summary>One writer that appends batches. The rate is in records per second.</summary>
    public Task<IReadOnlyList<MeasuredRate>> BatchAsync(IReadOnlyList<LogContender> logs) =>
        MeasureAsync(logs, static (_, log, payload, slice) => AppendBatchesAsync(log, payload, slice));

    /// <summary>Many writers, each of which waits for its own record. The floor writes as many records at once.</summary>
    public Task<IReadOnlyList<MeasuredRate>> WritersAsync(IReadOnlyList<LogContender> logs) =>
        MeasureAsync([.. logs.Where(log => log.TakesManyWriters || log.IsFloor)], static async (contender, log, payload, slice) =>
        {
            if (contender.IsFloor)
            {
                return await AppendBatchesAsync(log, payload, slice);
            }

            long[] appends = await Task.WhenAll(
                Enumerable.Range(0, Writers).Select(_ => StartWriterAsync(contender, log, payload, slice)));
            return appends.Sum();
        });

    private static async Task<long> AppendBatchesAsync(IMeasuredLog log, byte[] payload, TimeSlice slice)
    {
        long appends = 0;
        for (; slice.HasTimeLeft; appends += BatchRecords)
        {
            await log.AppendBatchAsync(payload, BatchRecords);
        }

        return appends;
    }

    private static Task<long> StartWriterAsync(LogContender contender, IMeasuredLog log, byte[] payload, TimeSlice slice)
    {
        async Task<long> WriteAsync()
        {
            long appends = 0;
            for (; slice.HasTimeLeft; appends++)
            {
                await log.AppendAsync(payload);
            }

            return appends;
        }

        return contender.Blocks
            ? Task.Factory.StartNew(WriteAsync, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default).Unwrap()
            : Task.Run(WriteAsync);
    }

    private async Task<IReadOnlyList<MeasuredRate>> MeasureAsync(
        IReadOnlyList<LogContender> logs, Func<LogContender, IMeasuredLog, byte[], TimeSlice, Task<long>> work)
    {
        byte[] payload = new byte[RecordBytes];
        new Random(1).NextBytes(payload);
        var opened = new List<(LogContender Contender, IMeasuredLog Log)>();
        try
        {
            foreach (LogContender contender in logs)
            {
                opened.Add((contender, await contender.OpenAsync(folders.New())));
            }

            return await new InterleavedRunner(options.Rounds, options.Slice, abort).MeasureAsync(
                opened, static log => log.Contender.Name,
                async (log, slice) => new WorkDone(await work(log.Contender, log.Log, payload, slice)));
        }
        finally
        {
            foreach ((_, IMeasuredLog log) in opened)
            {
                await log.DisposeAsync();
            }

            folders.Clear();
        }
    }
}
