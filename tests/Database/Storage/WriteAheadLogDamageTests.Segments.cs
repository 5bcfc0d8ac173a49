using System.Buffers.Binary;
using System.Numerics;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Storage;

public sealed partial class WriteAheadLogDamageTests
{
    [Fact]
    public async Task A_missing_segment_is_refused()
    {
        var disk = new MemoryDisk();
        await using (OpenedLog log = await OpenedLog.OpenAsync(disk, LogSample.SmallSegments))
        {
            for (ulong index = 1; index <= 20; index++)
            {
                await log.AppendAsync(LogSample.Entry(index));
            }
        }

        Assert.True(disk.Segments().Count >= 3);
        disk.Remove(Second);
        LogCorruptException refusal = await Assert.ThrowsAsync<LogCorruptException>(
            () => OpenedLog.OpenAsync(disk, LogSample.SmallSegments));
        Assert.Contains("segment 2 is missing", refusal.Message, StringComparison.Ordinal);
    }

    /// <summary>The last segment holds only its header, so only the entries before the gap can show whether data is missing.</summary>
    [Theory]
    [InlineData(12, 1, true)]
    [InlineData(11, 1, false)]
    [InlineData(11, 2, true)]
    public async Task A_gap_before_an_empty_segment_is_accepted_if_the_start_or_a_later_term_covers_the_earlier_entries(
        ulong start, ulong term, bool opens)
    {
        var disk = new MemoryDisk();
        byte[] old;
        await using (OpenedLog log = await OpenedLog.OpenAsync(disk, LogSample.NoZeros))
        {
            await log.AppendAsync(LogSample.Entries(1, 12));
            old = disk.Get(First);
        }

        disk.Remove(First);
        var encoder = new RecordEncoder(LogSample.NoZeros);
        encoder.EncodeHead(3, previousBytes: 100, state: null, new LogPosition(start, term));
        disk.Put($"wal/{SegmentName.Of(3)}", encoder.Encoded.ToArray());
        disk.Put(First, old);
        if (!opens)
        {
            LogCorruptException refusal = await Assert.ThrowsAsync<LogCorruptException>(() => OpenedLog.OpenAsync(disk));
            Assert.Contains("segment 2 is missing", refusal.Message, StringComparison.Ordinal);
            Assert.Equal(old, disk.Get(First));
            return;
        }

        await using OpenedLog again = await OpenedLog.OpenAsync(disk);
        Assert.Equal(new LogPosition(start, term), again.Recovered.Start);
        Assert.Empty(again.Recovered.Entries);
        Assert.Equal([$"wal/{SegmentName.Of(3)}"], disk.Segments());
    }

    [Fact]
    public async Task Missing_first_segments_whose_entries_are_needed_are_refused()
    {
        var disk = new MemoryDisk();
        await using (OpenedLog log = await OpenedLog.OpenAsync(disk, LogSample.SmallSegments))
        {
            await log.AppendAsync(LogSample.Entries(1, 6));
            await log.AppendAsync(LogSample.Entries(7, 9));
        }

        disk.Remove(First);
        LogCorruptException refusal = await Assert.ThrowsAsync<LogCorruptException>(
            () => OpenedLog.OpenAsync(disk, LogSample.SmallSegments));
        Assert.Contains("entries 1 to 6 are missing", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_segment_under_the_name_of_another_is_refused()
    {
        (MemoryDisk disk, _, _) = await WriteSampleAsync(LogSample.SmallSegments);
        disk.Put(Second, disk.Get(First));
        await Assert.ThrowsAsync<LogCorruptException>(() => OpenedLog.OpenAsync(disk, LogSample.SmallSegments));
    }

    [Fact]
    public async Task A_closed_segment_that_lost_its_last_record_without_a_trace_is_refused()
    {
        var disk = new MemoryDisk();
        long length;
        await using (OpenedLog log = await OpenedLog.OpenAsync(disk, LogSample.SmallSegments))
        {
            await log.AppendAsync(LogSample.Entries(1, 5));
            length = disk.Get(First).Length;
            await log.AppendAsync(LogSample.Entry(6, 1, "x"));

            // Overwrites the entry that will be lost, so only the segment length reveals the loss.
            await log.AppendAsync(LogSample.Entries(4, 8, 2));
        }

        Assert.Equal(2, disk.Segments().Count);
        disk.Put(First, disk.Get(First)[..(int)length]);
        await Assert.ThrowsAsync<LogCorruptException>(() => OpenedLog.OpenAsync(disk, LogSample.SmallSegments));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(39)]
    public async Task A_last_segment_with_an_incomplete_header_is_removed_if_its_predecessor_exists(int bytes)
    {
        (MemoryDisk disk, List<LogModel> models, _) = await WriteSampleAsync(LogSample.SmallSegments);
        string torn = $"wal/wal-{disk.Segments().Count + 1:D16}.log";
        disk.Put(torn, disk.Get(First)[..bytes]);
        await using (OpenedLog log = await OpenedLog.OpenAsync(disk, LogSample.SmallSegments))
        {
            Assert.Equal(models[^1].Describe(), LogModel.Of(log.Recovered).Describe());
            Assert.Equal(bytes, log.Recovered.BytesCut);
            Assert.DoesNotContain(torn, disk.Segments());
            await log.AppendAsync(LogSample.Entries(25, 40, 5));
        }

        await using OpenedLog again = await OpenedLog.OpenAsync(disk, LogSample.SmallSegments);
        Assert.Equal(40UL, again.Recovered.Entries[^1].Index);
    }
}
