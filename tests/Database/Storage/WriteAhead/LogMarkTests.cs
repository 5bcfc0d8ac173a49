using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Storage.WriteAhead;

public sealed class LogMarkTests
{
    private const string First = "wal/wal-0000000000000001.log";

    [Theory]
    [InlineData("flipped")]
    [InlineData("zeroed")]
    [InlineData("truncated")]
    [InlineData("emptied")]
    public async Task After_a_stop_damage_of_the_last_batch_is_refused(string damage)
    {
        var disk = new MemoryDisk();
        var options = new WriteAheadLogOptions();
        await using (OpenedLog log = await OpenedLog.OpenAsync(disk, options))
        {
            await log.AppendAsync(LogSample.Entry(1));
            await log.AppendAsync(LogSample.Entry(2, 1, "last"));
        }

        byte[] bytes = disk.Get(First);
        int payload = bytes.AsSpan().IndexOf("last"u8);
        int record = payload - RecordHeader.Bytes;
        byte[] damaged = damage switch
        {
            "flipped" => [.. bytes[..payload], (byte)(bytes[payload] ^ 1), .. bytes[(payload + 1)..]],
            "zeroed" => [.. bytes[..record], .. new byte[bytes.Length - record]],
            "truncated" => bytes[..record],
            _ => [],
        };
        disk.Put(First, damaged);
        LogCorruptException refusal = await Assert.ThrowsAsync<LogCorruptException>(() => OpenedLog.OpenAsync(disk, options));
        Assert.Contains("wal.mark shows that it was durable", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(damaged, disk.Get(First));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task After_a_crash_of_the_process_a_vanished_last_batch_is_refused(bool isMarkDamaged)
    {
        var disk = new MemoryDisk();
        await using OpenedLog log = await OpenedLog.OpenAsync(disk);
        await log.AppendAsync(LogSample.Entry(1));
        byte[] before = disk.Get(First);
        await log.AppendAsync(LogSample.Entry(2));
        MemoryDisk left = disk.Copy();
        left.Put(First, before);
        byte[] marks = left.Get(LogSample.Mark);
        marks[20] ^= isMarkDamaged ? (byte)1 : (byte)0;
        left.Put(LogSample.Mark, marks);
        await Assert.ThrowsAsync<LogCorruptException>(() => OpenedLog.OpenAsync(left));
    }

    [Theory]
    [InlineData("state")]
    [InlineData("start")]
    [InlineData(nameof(LogEntryKind.NoOperation))]
    [InlineData(nameof(LogEntryKind.Membership))]
    public async Task After_a_power_loss_damage_of_anything_but_a_command_is_refused(string record)
    {
        MemoryDisk disk = await DamageAfterPowerLossAsync(record switch
        {
            "state" => LogSample.Batch("vote"),
            "start" => LogSample.Batch(null, new LogPosition(9, 3)),
            _ => LogSample.Batch(null, null, new LogEntry(2, 3, Enum.Parse<LogEntryKind>(record), new byte[1])),
        });
        await Assert.ThrowsAsync<LogCorruptException>(() => OpenedLog.OpenAsync(disk));
    }

    [Fact]
    public async Task A_cut_is_reported_wherever_the_opening_that_made_it_has_crashed()
    {
        MemoryDisk damaged = await DamageAfterPowerLossAsync(LogSample.Batch(null, null, LogSample.Entry(2, 3)));
        bool hasCrashed = true;
        for (long call = 1; hasCrashed; call++)
        {
            MemoryDisk disk = damaged.Copy();
            disk.DieAt = disk.Calls + call;
            hasCrashed = await Record.ExceptionAsync(async () => await (await OpenedLog.OpenAsync(disk)).DisposeAsync()) is not null;
            await using OpenedLog log = await OpenedLog.OpenAsync(disk.LosePower(() => false));
            Assert.Equal(new TailCut(3, NeedsNewTerm: true), log.Recovered.Cut);
        }
    }

    [Fact]
    public async Task The_term_of_a_cut_outlasts_a_new_state_and_a_damaged_mark()
    {
        MemoryDisk disk = await DamageAfterPowerLossAsync(LogSample.Batch(null, null, LogSample.Entry(2, 3)));
        await using (OpenedLog log = await OpenedLog.OpenAsync(disk))
        {
            await log.AppendAsync(LogSample.Batch("term 4"));
        }

        await using (OpenedLog log = await OpenedLog.OpenAsync(disk))
        {
            Assert.Equal(new TailCut(3, NeedsNewTerm: false), log.Recovered.Cut);
        }

        disk.Put(LogSample.Mark, new byte[DurableMark.Bytes]);
        await using OpenedLog again = await OpenedLog.OpenAsync(disk);
        Assert.Equal(3UL, again.Recovered.Cut.Term);
    }

    [Fact]
    public void The_mark_has_the_documented_layout() => Assert.StartsWith(
        "53494D47524D524B" + "01000000" + "01000000" + "0200000000000000" + "0300000000000000" + "0100000000000000" + "0400000000000000",
        Convert.ToHexString(new DurableMark(2, 3, 1, new TailCut(4, NeedsNewTerm: true)).Encode()), StringComparison.Ordinal);

    private static async Task<MemoryDisk> DamageAfterPowerLossAsync(LogBatch last)
    {
        var disk = new MemoryDisk();
        await using OpenedLog log = await OpenedLog.OpenAsync(disk);
        await log.AppendAsync(LogSample.Entry(1, 3));
        await log.AppendAsync(last);
        MemoryDisk left = disk.LosePower(() => false);
        byte[] bytes = left.Get(First);
        bytes[^1] ^= 1;
        left.Put(First, bytes);
        return left;
    }
}
