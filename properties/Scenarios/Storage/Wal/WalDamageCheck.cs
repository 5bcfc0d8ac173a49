using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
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

        // A folder of an older program has no mark, and after a power loss the mark lags. The log may then cut its tail, but must say so.
        await platform.Disk.DeleteAsync(DiskPath.Join(options.Directory, "wal.mark"), stop);
        if (await TryRecoverAsync(stop) is { } unmarked && !IsReportedCut(unmarked))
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
