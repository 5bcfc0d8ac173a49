using FsCheck.Xunit;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Storage;

public sealed class WriteAheadLogProperties
{
    // Each byte of the script is one step: the low bits select the action, the high bits the amount. Byte arrays shrink well.
    [Property(MaxTest = 150)]
    public Task The_log_equals_a_list_through_appends_overwrites_truncations_and_restarts(byte[] script) =>
        EqualsListAsync(script, LogSample.SmallSegments);

    [Property(MaxTest = 150)]
    public Task The_log_equals_a_list_with_preallocation_and_compression(byte[] script) =>
        EqualsListAsync(script, LogSample.SmallSegmentsOf(zeros: true));

    [Property(MaxTest = 50)]
    public Task The_log_equals_a_list_in_one_preallocated_segment(byte[] script) =>
        EqualsListAsync(script, new WriteAheadLogOptions { PreallocatedBytes = 2048 });

    private static async Task EqualsListAsync(byte[] script, WriteAheadLogOptions options)
    {
        var disk = new MemoryDisk();
        LogModel model = LogModel.Empty;
        OpenedLog log = await OpenedLog.OpenAsync(disk, options);
        try
        {
            ulong term = 1;
            foreach (byte step in script)
            {
                ulong amount = (ulong)step >> 3;
                switch (step & 7)
                {
                    case 0:
                        await log.DisposeAsync();
                        disk = step < 128 ? disk.LosePower(() => false) : disk;
                        log = await OpenedLog.OpenAsync(disk, options, amount % 3 == 0 ? ["wal.roll-early"] : []);
                        Assert.Equal(model.Describe(), LogModel.Of(log.Recovered).Describe());
                        break;
                    case 1:
                        await log.Log.TruncatePrefixAsync(model.Start.Index + (amount / 2), CancellationToken.None);
                        break;
                    default:
                        LogBatch batch = NextBatch(model, step & 7, amount, ref term);
                        model = model.After(batch);
                        await log.AppendAsync(batch);
                        break;
                }
            }

            await log.DisposeAsync();
            log = await OpenedLog.OpenAsync(disk.LosePower(() => false), options);
            Assert.Equal(model.Describe(), LogModel.Of(log.Recovered).Describe());
        }
        finally
        {
            await log.DisposeAsync();
        }
    }

    private static LogBatch NextBatch(LogModel model, int kind, ulong amount, ref ulong term)
    {
        switch (kind)
        {
            case 2:
                return LogSample.Batch($"state {amount}");
            case 3:
                // A divergent suffix is overwritten in a new term.
                term++;
                ulong from = model.Start.Index + 1 + (amount % (model.Last - model.Start.Index + 1));
                return LogSample.Batch(null, null, LogSample.Entries(from, from + (amount % 3), term));
            case 4:
                LogEntry? held = model.Entries.Count == 0 ? null : model.Entries[(int)(amount % (ulong)model.Entries.Count)];
                return LogSample.Batch("compacted", held is null ? null : new LogPosition(held.Index, held.Term));
            case 5 when amount > 24:
                term++;
                ulong newStart = model.Start.Index + (amount % 9);
                return LogSample.Batch(null, newStart > model.Start.Index ? new LogPosition(newStart, term) : null);
            default:
                return LogSample.Batch(
                    kind == 6 ? $"state {amount}" : null, null, LogSample.Entries(model.Last + 1, model.Last + 1 + (amount % 7), term));
        }
    }
}
