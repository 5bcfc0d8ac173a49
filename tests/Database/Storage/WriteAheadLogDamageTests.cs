using System.Buffers.Binary;
using System.Numerics;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Storage;

/// <summary>What the segments alone reveal, as in a folder of an older program. <c>LogMarkTests</c> has what the mark adds.</summary>
public sealed partial class WriteAheadLogDamageTests
{
    private const string First = "wal/wal-0000000000000001.log";
    private const string Second = "wal/wal-0000000000000002.log";

    private static async Task<(MemoryDisk Disk, List<LogModel> Models, long LastBatchStart)> WriteSampleAsync(WriteAheadLogOptions options)
    {
        var disk = new MemoryDisk();
        var models = new List<LogModel> { LogModel.Empty };
        long lastBatchStart = 0;
        await using OpenedLog log = await OpenedLog.OpenAsync(disk, options);
        foreach (LogBatch batch in LogSample.Life)
        {
            string path = disk.Segments()[^1];
            long length = disk.Get(path).Length;
            await log.AppendAsync(batch);
            models.Add(models[^1].After(batch));

            // The batch starts at the previous end of the file or, in a new segment, after the header.
            string newest = disk.Segments()[^1];
            lastBatchStart = path == newest ? length : BinaryPrimitives.ReadInt32LittleEndian(disk.Get(newest).AsSpan(12));
        }

        await log.Log.StopAsync();
        disk.Remove(LogSample.Mark);
        return (disk, models, lastBatchStart);
    }

    [Fact]
    public async Task An_empty_record_at_the_end_of_the_file_proves_that_earlier_damaged_data_was_durable()
    {
        var disk = new MemoryDisk();
        await using (OpenedLog log = await OpenedLog.OpenAsync(disk, LogSample.NoZeros))
        {
            await log.AppendAsync(LogSample.Entry(1, 1, "acknowledged"));
            await log.AppendAsync(new LogEntry(2, 1, LogEntryKind.NoOperation, ReadOnlyMemory<byte>.Empty));
        }

        byte[] bytes = disk.Get(First);
        bytes[bytes.AsSpan().IndexOf("acknowledged"u8)] ^= 1;
        disk.Put(First, bytes);
        disk.Remove(LogSample.Mark);
        await Assert.ThrowsAsync<LogCorruptException>(() => OpenedLog.OpenAsync(disk, LogSample.NoZeros));
    }

    [Fact]
    public async Task A_damaged_header_of_the_last_record_is_no_torn_write_wherever_it_lies_in_a_sector()
    {
        for (int padding = 0; padding < 512; padding++)
        {
            var disk = new MemoryDisk();
            byte[] payload = new byte[padding];
            new Random(padding).NextBytes(payload);
            int start;
            await using (OpenedLog log = await OpenedLog.OpenAsync(disk))
            {
                await log.AppendAsync(new LogEntry(1, 1, LogEntryKind.Command, payload));
                start = disk.Get(First).Length;
                await log.AppendAsync(LogSample.Entry(2, 1, "acknowledged"));
            }

            byte[] bytes = disk.Get(First);
            bytes[start + 16] ^= 4;
            await Assert.ThrowsAsync<LogCorruptException>(
                () => OpenedLog.OpenAsync(MemoryDisk.Holding(First, bytes), LogSample.OnlyCopy(LogSample.NoZeros)));
        }
    }

    [Fact]
    public async Task A_torn_tail_does_not_come_back_when_the_flush_of_its_cut_failed()
    {
        for (long call = 1; ; call++)
        {
            (MemoryDisk disk, List<LogModel> models, _) = await WriteSampleAsync(LogSample.NoZeros);
            disk.Put(First, [.. disk.Get(First), .. Enumerable.Repeat((byte)0xA5, 4000)]);
            disk.FailAt = disk.Calls + call;
            bool failed = await Record.ExceptionAsync(async () =>
            {
                await using OpenedLog log = await OpenedLog.OpenAsync(disk, LogSample.NoZeros);
            }) is not null;

            // The next process sees the truncation by the previous one, whether or not it is durable.
            LogModel model = models[^1];
            await using (OpenedLog next = await OpenedLog.OpenAsync(disk.RestartProcess(), LogSample.NoZeros))
            {
                LogBatch more = LogSample.Batch(null, null, LogSample.Entry(model.Last + 1, 9, "more"));
                await next.AppendAsync(more);
                model = model.After(more);
            }

            await using OpenedLog again = await OpenedLog.OpenAsync(disk.LosePower(() => false), LogSample.NoZeros);
            Assert.Equal(model.Describe(), LogModel.Of(again.Recovered).Describe());
            if (!failed)
            {
                Assert.InRange(call, 5, 100);
                return;
            }
        }
    }

    [Theory, Slow]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_flipped_byte_is_refused_unless_it_lies_in_the_last_batch_and_the_owner_lets_that_go(bool smallSegments)
    {
        WriteAheadLogOptions options = smallSegments ? LogSample.SmallSegments : LogSample.NoZeros;
        (MemoryDisk disk, List<LogModel> models, long lastBatchStart) = await WriteSampleAsync(options);
        Assert.Equal(smallSegments, disk.Segments().Count > 1);
        string[] lastBatch = [.. models[^2].Steps(LogSample.Life[^1]).Prepend(models[^2]).SkipLast(1).Select(model => model.Describe())];
        int cuts = 0;
        foreach (string path in disk.Segments())
        {
            for (int offset = 0; offset < disk.Get(path).Length; offset++)
            {
                foreach (byte flip in (byte[])[0x01, 0x80, 0xFF])
                {
                    MemoryDisk damaged = disk.Copy();
                    byte[] bytes = damaged.Get(path);
                    bytes[offset] ^= flip;
                    damaged.Put(path, bytes);
                    if (path == disk.Segments()[^1] && offset >= lastBatchStart)
                    {
                        await Assert.ThrowsAsync<LogCorruptException>(() => OpenedLog.OpenAsync(damaged, LogSample.OnlyCopy(options)));
                        await using OpenedLog log = await OpenedLog.OpenAsync(damaged, options);
                        Assert.Contains(LogModel.Of(log.Recovered).Describe(), lastBatch);
                        Assert.True(log.Recovered.BytesCut > 0);
                        Assert.True(log.Recovered.Cut.NeedsNewTerm);
                        cuts++;
                    }
                    else
                    {
                        LogCorruptException refusal = await Assert.ThrowsAsync<LogCorruptException>(
                            () => OpenedLog.OpenAsync(damaged, options));
                        Assert.Equal(path, refusal.File);
                        Assert.InRange(refusal.Offset, 0, offset);
                        Assert.Equal(bytes, damaged.Get(path));
                    }
                }
            }
        }

        Assert.True(cuts > 0);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(39)]
    [InlineData(4096)]
    [InlineData(200_000)]
    public async Task A_tail_of_zeros_is_truncated_and_the_next_append_directly_follows_the_last_record(int zeros)
    {
        (MemoryDisk disk, List<LogModel> models, _) = await WriteSampleAsync(LogSample.NoZeros);
        byte[] bytes = disk.Get(First);
        disk.Put(First, [.. bytes, .. new byte[zeros]]);
        await using (OpenedLog log = await OpenedLog.OpenAsync(disk))
        {
            Assert.Equal(zeros, log.Recovered.BytesCut);
            Assert.Equal(models[^1].Describe(), LogModel.Of(log.Recovered).Describe());
            Assert.True(log.Platform.WasReached("wal.tail-cut"));
            await log.AppendAsync(LogSample.Entry(25, 5, "x"));
        }

        Assert.Equal(bytes.Length + 41, disk.Get(First).Length);
        await using OpenedLog again = await OpenedLog.OpenAsync(disk);
        Assert.Equal(25UL, again.Recovered.Entries[^1].Index);
    }

    [Fact]
    public async Task A_damaged_head_is_refused_when_the_segments_that_could_replace_it_are_gone()
    {
        var disk = new MemoryDisk();
        await using (OpenedLog log = await OpenedLog.OpenAsync(disk, LogSample.SmallSegments))
        {
            await log.AppendAsync(LogSample.Batch("vote", null, LogSample.Entries(1, 6)));
            await log.AppendAsync(LogSample.Batch(null, new LogPosition(6, 1), LogSample.Entries(7, 12)));
            await log.Log.TruncatePrefixAsync(6, CancellationToken.None);
        }

        string newest = disk.Segments()[^1];
        byte[] head = disk.Get(newest)[..BitConverter.ToInt32(disk.Get(newest), 12)];
        for (int offset = 0; offset < head.Length; offset++)
        {
            // Simulates a segment that holds only its header, with one byte damaged.
            byte[] damaged = [.. head];
            damaged[offset] ^= 1;
            await Assert.ThrowsAsync<LogCorruptException>(() => OpenedLog.OpenAsync(MemoryDisk.Holding(newest, damaged)));
        }
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(7, false)]
    public async Task A_sealed_segment_may_end_in_zeros_left_by_a_lost_truncation_but_not_in_other_bytes(byte lastByte, bool opens)
    {
        var disk = new MemoryDisk();
        await using (OpenedLog log = await OpenedLog.OpenAsync(disk, LogSample.SmallSegmentsOf(zeros: true)))
        {
            for (ulong index = 1; index <= 30; index++)
            {
                await log.AppendAsync(LogSample.Entry(index));
            }
        }

        string sealedFirst = disk.Segments()[0];
        byte[] longer = [.. disk.Get(sealedFirst), .. new byte[99], lastByte];
        disk.Put(sealedFirst, longer);
        if (opens)
        {
            await using OpenedLog again = await OpenedLog.OpenAsync(disk, LogSample.SmallSegmentsOf(zeros: true));
            Assert.Equal(30UL, again.Recovered.Entries[^1].Index);
        }
        else
        {
            await Assert.ThrowsAsync<LogCorruptException>(() => OpenedLog.OpenAsync(disk, LogSample.SmallSegmentsOf(zeros: true)));
        }
    }

    [Fact]
    public async Task A_record_larger_than_the_limit_is_refused_and_never_cut()
    {
        var disk = new MemoryDisk();
        await using (OpenedLog log = await OpenedLog.OpenAsync(disk))
        {
            await log.AppendAsync(LogSample.Entry(1, 1, new string('x', 500)));
        }

        LogCorruptException refusal = await Assert.ThrowsAsync<LogCorruptException>(
            () => OpenedLog.OpenAsync(disk, new WriteAheadLogOptions { RecordBytesMax = 499, StateBytesMax = 10 }));
        Assert.Contains("RecordBytesMax", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(int.MaxValue)]
    [InlineData(-1)]
    [InlineData(1 << 24)]
    public async Task A_false_record_length_causes_no_large_allocation(int length)
    {
        // A header with a false length and a valid checksum. A crash cannot produce this, but a bug could.
        byte[] file = (await WriteSampleAsync(LogSample.NoZeros)).Disk.Get(First)[..80];
        BinaryPrimitives.WriteInt32LittleEndian(file.AsSpan(44), length);
        uint crc = uint.MaxValue;
        foreach (byte value in (byte[])[1, 0, 0, 0, 0, 0, 0, 0, .. file[44..80]])
        {
            crc = BitOperations.Crc32C(crc, value);
        }

        BinaryPrimitives.WriteUInt32LittleEndian(file.AsSpan(40), ~crc);
        MemoryDisk disk = MemoryDisk.Holding(First, file);
        long allocated = await AllocatedBytes.OfAsync(async () =>
        {
            try
            {
                await using OpenedLog log = await OpenedLog.OpenAsync(disk);
                Assert.Equal(40, log.Recovered.BytesCut);
            }
            catch (LogCorruptException)
            {
                Assert.True(length is < 0 or > (16 << 20));
            }
        });
        Assert.InRange(allocated, 1, 2 << 20);
    }

    [Fact, Slow]
    public async Task Mutated_and_random_segments_are_opened_or_refused_as_corrupt()
    {
        (MemoryDisk disk, _, _) = await WriteSampleAsync(LogSample.SmallSegments);
        var random = new Random(7);
        int refused = 0;
        for (int round = 0; round < 3000; round++)
        {
            MemoryDisk damaged = disk.Copy();
            string path = disk.Segments()[random.Next(disk.Segments().Count)];
            damaged.Put(path, Mutate(damaged.Get(path), random));
            try
            {
                await using OpenedLog log = await OpenedLog.OpenAsync(damaged, LogSample.SmallSegments);
            }
            catch (LogCorruptException)
            {
                refused++;
            }
        }

        Assert.InRange(refused, 1, 2999);
    }

    private static byte[] Mutate(byte[] bytes, Random random)
    {
        int from = random.Next(bytes.Length);
        int to = random.Next(from, bytes.Length);
        byte[] noise = new byte[random.Next(200)];
        random.NextBytes(noise);
        return random.Next(6) switch
        {
            0 => noise,
            1 => bytes[..from],
            2 => [.. bytes[..from], .. bytes[to..]],
            3 => [.. bytes[..to], .. bytes[from..]],
            4 => [.. bytes[..from], .. noise, .. bytes[to..]],
            _ => [.. bytes[..from], .. new byte[to - from], .. bytes[to..]],
        };
    }
}
