// A damaged last batch looks like a torn write, and a chain without its newest file looks complete. So a log that stops, or is idle,
// records where its chain ends. The log only grows, so a seal stays true after later lines, starts and crashes.

using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;

namespace SimGraph.Storage.Audit;

/// <summary>The file that names the end of the chain when the log last stopped or was idle. It has the format of the anchor.</summary>
internal static class AuditSeal
{
    public const string Name = "audit-seal.json";

    /// <summary>Records that all events before <paramref name="end"/> are durable.</summary>
    /// <exception cref="DiskException">The disk failed; the folder has the old seal or the new one.</exception>
    public static async Task WriteAsync(AuditFolder folder, AuditAnchor end, DateTimeOffset time)
    {
        using AsyncLock.Holder holder = await folder.Names.EnterAsync(Uninterrupted.Token);
        await SmallFile.ReplaceAsync(folder.Disk, DiskPath.Join(folder.Directory, Name), end.Encode(time), Uninterrupted.Token);
    }

    /// <summary>Returns null if a chain reaches its seal.</summary>
    /// <param name="directory">The log's folder.</param>
    /// <param name="seal">The content of the seal.</param>
    /// <param name="next">The number after that of the last intact line.</param>
    /// <param name="badLine">The line at which the chain breaks off, if there is one.</param>
    public static AuditDefect? FindLoss(string directory, AuditAnchor seal, ulong next, AuditDefect? badLine)
    {
        if (next >= seal.Sequence)
        {
            return null;
        }

        AuditDefect loss = badLine ?? new AuditDefect(directory, 1, next, 0, "the end of the chain is missing");
        return loss with
        {
            Reason = $"{loss.Reason}, and '{Name}' shows that events {next} to {seal.Sequence - 1} were durable; restore them, or delete "
                + $"'{Name}' to continue without them",
        };
    }
}
