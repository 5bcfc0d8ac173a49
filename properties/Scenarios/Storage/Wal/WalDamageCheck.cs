using System.Buffers.Binary;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Storage.Wal;

/// <summary>A log that was damaged after its stop or crash must refuse to open, or hold everything.</summary>
internal sealed class WalDamageCheck(IPlatform platform, WriteAheadLogOptions options, WalExpectation expected)
{
    /// <summary>Returns true if the log has noticed the damage.</summary>
    public async Task<bool> CheckFlippedBitAsync(CancellationToken stop)
    {
        if (await TryRecoverAsync(stop) is { } recovered)
        {
            RequireEverything(recovered);
            return false;
        }

        // A folder of an older program has no mark, and after a power loss the mark lags. The log may then cut a tail that looks torn, but
        // must say so.
        string segment = DiskPath.Join(options.Directory, (await platform.Disk.ListAsync(options.Directory, stop)).Last(IsSegment));
        byte[]? before = Peek(segment);
        await platform.Disk.DeleteAsync(DiskPath.Join(options.Directory, "wal.mark"), stop);
        if (await TryRecoverAsync(stop) is { } unmarked && !(IsReportedCut(unmarked) && LooksTorn(before, Peek(segment))))
        {
            RequireEverything(unmarked);
        }

        return true;
    }

    public async Task CheckWithoutAsync(string path, CancellationToken stop)
    {
        await platform.Disk.DeleteAsync(path, stop);
        if (await TryRecoverAsync(stop) is { } recovered)
        {
            RequireEverything(recovered);
        }
    }

    private static bool IsSegment(string name) => SegmentName.TryParse(name, out _);

    /// <summary>A torn record ends early or in zeros, or has a sector of zeros. The rule is stated here again, in a weaker form.</summary>
    private static bool LooksTorn(byte[]? before, byte[]? after)
    {
        const int SectorBytes = 512;

        // Only a file that has been truncated shows where the bad record began.
        if (before is null || after is not { Length: var start } || !before.AsSpan().StartsWith(after)
            || start + RecordHeader.Bytes > before.Length)
        {
            return true;
        }

        long end = start + RecordHeader.Bytes + (long)BinaryPrimitives.ReadUInt32LittleEndian(before.AsSpan(start + sizeof(uint)));
        return end > before.Length || before[end - 1] == 0 || Enumerable.Range(start, (int)end - start)
            .GroupBy(static at => at / SectorBytes).Any(sector => sector.All(at => before[at] == 0));
    }

    private byte[]? Peek(string path) => (platform as SimulatedPlatform)?.Machine.Disk.Peek(path);

    private bool IsReportedCut(LogRecovery recovered) => recovered.Cut.NeedsNewTerm && expected.Past.Exists(WalModel.Of(recovered).Holds);

    private void RequireEverything(LogRecovery recovered)
    {
        WalModel found = WalModel.Of(recovered);
        if (!found.Holds(expected.Certain) && (expected.Pending.IsEmpty || expected.Past.Exists(found.Holds)))
        {
            throw new StorageViolationException(
                "wal.rot-unnoticed", $"the log opens with\n  {found.Describe()}\nalthough it ended as\n  {expected.Certain.Describe()}");
        }

        expected.Find(recovered);
    }

    /// <summary>Returns null if the log refuses to open.</summary>
    private async Task<LogRecovery?> TryRecoverAsync(CancellationToken stop)
    {
        await using var scope = new TaskScope(platform.Tasks, "rot");
        try
        {
            WriteAheadLog log = await WriteAheadLog.OpenAsync(platform, scope, options, stop);
            await log.StopAsync();
            return log.Recovered;
        }
        catch (LogCorruptException)
        {
            return null;
        }
    }
}
