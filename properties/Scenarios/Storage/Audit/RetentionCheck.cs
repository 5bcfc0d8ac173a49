using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Audit;

namespace SimGraph.Properties.Storage.Audit;

/// <summary>Checks that an idle log retains what its options require, and no more.</summary>
internal static class RetentionCheck
{
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(10);

    /// <summary>Returns the total size of the chain's files, and the first sequence number of each.</summary>
    public static async Task<(long Bytes, ulong[] Firsts)> MeasureAsync(IDisk disk, string directory, CancellationToken stop)
    {
        long bytes = 0;
        var firsts = new SortedSet<ulong>();
        foreach (string name in await disk.ListAsync(directory, stop))
        {
            string[] parts = name.Split('-', '.');
            if (parts.Length > 2 && parts[2] == "jsonl" && !name.EndsWith(".tmp", StringComparison.Ordinal))
            {
                await using IFile file = await disk.OpenAsync($"{directory}/{name}", FileOpenMode.Existing, stop);
                bytes += file.Length;
                firsts.Add(ulong.Parse(parts[1], System.Globalization.CultureInfo.InvariantCulture));
            }
        }

        return (bytes, [.. firsts]);
    }

    /// <param name="platform">The platform, whose clock does not jump.</param>
    /// <param name="log">An idle log on a disk without faults.</param>
    /// <param name="options">The retention settings.</param>
    /// <param name="bytesBefore">The log's size before it was opened.</param>
    /// <param name="before">The log's content when it was opened.</param>
    /// <param name="stop">Cancels the check.</param>
    /// <exception cref="StorageViolationException">The log kept too much or too little.</exception>
    public static async Task CheckAsync(
        IPlatform platform, AuditLog log, AuditOptions options, long bytesBefore, AuditContent before, CancellationToken stop)
    {
        await platform.Clock.DelayAsync((options.MaintenanceInterval * 2) + Margin, stop);
        AuditContent after = await AuditContent.ReadAsync(log, stop);
        (long bytes, ulong[] firsts) = await MeasureAsync(platform.Disk, options.Directory, stop);
        if (firsts.Length > 1 && bytes > options.RetentionBytesMax)
        {
            throw new StorageViolationException(
                "audit.kept-too-much", $"{firsts.Length} files have {bytes} bytes, but the limit is {options.RetentionBytesMax}");
        }

        if (before.Records.Count == 0)
        {
            return;
        }

        DateTimeOffset wall = platform.Clock.GetUtcNow();
        DateTimeOffset last = before.Records[^1].Time;
        DateTimeOffset now = wall < last ? wall : last;
        DateTimeOffset TimeOf(ulong sequence) => before.Records[(int)(sequence - before.First)].Time;
        if (firsts.Length > 1 && now - TimeOf(firsts[1] - 1) > options.RetentionAge + Margin)
        {
            throw new StorageViolationException(
                "audit.kept-too-much",
                $"the oldest file ends at {TimeOf(firsts[1] - 1):O}, the time is {now:O}, and the retention is {options.RetentionAge}");
        }

        bool mayBeTooMuch = bytesBefore > options.RetentionBytesMax;
        if (after.First > before.First && !mayBeTooMuch && !(now - TimeOf(after.First - 1) > options.RetentionAge - Margin))
        {
            throw new StorageViolationException(
                "audit.kept-too-little",
                $"events up to {after.First - 1}, of {TimeOf(after.First - 1):O}, were removed at {now:O}; there were {bytesBefore} "
                    + $"bytes, and the options are {options}");
        }
    }

    /// <summary>
    /// Sets the clock far ahead. Without a settle time, events that are then too old must be removed; with one, none may be.
    /// </summary>
    /// <exception cref="StorageViolationException">The log kept too much or too little.</exception>
    public static async Task CheckAfterJumpAsync(JumpingPlatform platform, AuditLog log, AuditOptions options, CancellationToken stop)
    {
        if (options.RetentionAge is not { } age)
        {
            return;
        }

        ulong first = (await AuditContent.ReadAsync(log, stop)).First;
        await FailReadingAsync(log, stop);
        platform.SetClock.Jump(age * 3);
        DateTimeOffset jumped = platform.Clock.GetUtcNow();
        for (int i = 0; i < 2; i++)
        {
            await log.AppendAsync(AuditTexts.Event("after the jump", 3), stop);
            await log.RotateAsync(stop);
        }

        await platform.Clock.DelayAsync((options.MaintenanceInterval * 2) + Margin, stop);
        AuditContent after = await AuditContent.ReadAsync(log, stop);
        (_, ulong[] firsts) = await MeasureAsync(platform.Disk, options.Directory, stop);
        DateTimeOffset oldest = firsts.Length > 1 ? after.Records[(int)(firsts[1] - 1 - after.First)].Time : DateTimeOffset.MaxValue;
        if (options.ClockSettleTime == TimeSpan.Zero && jumped - oldest > age + Margin)
        {
            throw new StorageViolationException(
                "audit.kept-too-much", $"the oldest file ends at {oldest:O}, the time is {jumped:O}, and the retention is {age}");
        }

        if (options.ClockSettleTime > TimeSpan.Zero && options.RetentionBytesMax is null && after.First > first)
        {
            throw new StorageViolationException(
                "audit.kept-too-little",
                $"the clock was set {age * 3} ahead, and events {first} to {after.First - 1} were removed at once, but clocks settle "
                    + $"for {options.ClockSettleTime}");
        }
    }

    /// <summary>Retention waits for readers, but not for one that has failed.</summary>
    private static async Task FailReadingAsync(AuditLog log, CancellationToken stop)
    {
        try
        {
            await log.ReadAsync(AuditFilter.All, static _ => throw new IOException("the reader is gone"), stop);
        }
        catch (IOException)
        {
            // Expected.
        }
    }
}
