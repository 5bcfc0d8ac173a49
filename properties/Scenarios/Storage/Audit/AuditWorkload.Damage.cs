// Damage at rest, which an audit log must report: a flipped bit, or a deleted file.

using System.Globalization;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Audit;

namespace SimGraph.Properties.Storage.Audit;

internal sealed partial class AuditWorkload : IRotCheck, IFileLossCheck
{
    public async Task<bool> CheckRottenAsync(IPlatform platform, object expectation, string path, CancellationToken stop)
    {
        AuditExpectation expected = Retiring((AuditExpectation)expectation);
        await using var scope = new TaskScope(platform.Tasks, "rot");
        AuditLog log;
        try
        {
            log = await AuditLog.OpenAsync(platform, scope, plan.Options, stop);
        }
        catch (AuditCorruptException exception) when (exception.Defect.File == path)
        {
            await CheckPlaceAsync(platform.Disk, exception.Defect, stop);
            return true;
        }

        AuditContent found = await AuditContent.ReadAsync(log, stop);
        await log.StopAsync();
        if (found.Check.FirstBad is { } defect)
        {
            await CheckPlaceAsync(platform.Disk, defect, stop);

            // The defect may name a compressed file by its plain name, or the reverse, if the log compressed the file meanwhile.
            return defect.File == path || path.StartsWith(defect.File, StringComparison.Ordinal)
                || defect.File.StartsWith(path, StringComparison.Ordinal)
                ? true
                : throw new StorageViolationException(
                    "audit.rot-misplaced", $"a bit of {path} was flipped, but the check blames {defect}");
        }

        _ = expected.Find(found);
        return false;
    }

    public async Task CheckWithoutAsync(IPlatform platform, object expectation, string path, CancellationToken stop)
    {
        AuditExpectation expected = Retiring((AuditExpectation)expectation);
        IReadOnlyList<string> names = await platform.Disk.ListAsync(plan.Options.Directory, stop);
        string newest = names.Where(static name => name.Any(char.IsAsciiDigit)).Max(StringComparer.Ordinal)!;
        await platform.Disk.DeleteAsync(path, stop);
        if (expected.Certain.Count % 2 == 0 && newest.EndsWith(".jsonl", StringComparison.Ordinal)
            && !path.EndsWith(newest, StringComparison.Ordinal))
        {
            // Mimics a power loss in the first line of a file: without a seal, only the file's name shows where the chain must end.
            await platform.Disk.DeleteAsync($"{plan.Options.Directory}/{AuditSeal.Name}", stop);
            await using IFile file = await platform.Disk.OpenAsync($"{plan.Options.Directory}/{newest}", FileOpenMode.Existing, stop);
            await file.SetLengthAsync(1, stop);
            expected = expected.Before(int.Parse(string.Concat(newest.Where(char.IsAsciiDigit)), CultureInfo.InvariantCulture));
        }

        await using var scope = new TaskScope(platform.Tasks, "loss");
        AuditLog log;
        try
        {
            log = await AuditLog.OpenAsync(platform, scope, plan.Options, stop);
        }
        catch (AuditCorruptException)
        {
            return;
        }

        AuditContent found = await AuditContent.ReadAsync(log, stop);
        await log.StopAsync();

        if (found.Check.FirstBad is null)
        {
            _ = expected.Find(found);
        }
    }

    /// <summary>An operator looks for the damage by its line or its offset, so both must name the same place.</summary>
    private static async Task CheckPlaceAsync(IDisk disk, AuditDefect defect, CancellationToken stop)
    {
        if (!defect.File.EndsWith(".jsonl", StringComparison.Ordinal) || !await disk.ExistsAsync(defect.File, stop))
        {
            return;
        }

        await using IFile file = await disk.OpenAsync(defect.File, FileOpenMode.Existing, stop);
        byte[] before = new byte[defect.Offset];
        int count = await file.ReadAsync(0, before, stop);
        int lines = before.AsSpan().Count((byte)'\n');
        if (count < before.Length || before is [.., not (byte)'\n'] || defect.Line != lines + 1)
        {
            throw new StorageViolationException("audit.rot-misplaced", $"{lines} lines end before the offset of {defect}");
        }
    }
}
