using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Network;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup;

/// <summary>The log messages of backup and restore; event ids 5800 to 5899.</summary>
internal static partial class BackupLog
{
    [LoggerMessage(
        EventId = 5801, Level = LogLevel.Information,
        Message = "Backup of {Cluster} taken from {Member}: base {Base}, end {End}, {Bytes} bytes")]
    public static partial void Taken(
        ILogger logger, string cluster, NetworkAddress member, LogPosition @base, LogPosition end, long bytes);

    [LoggerMessage(EventId = 5802, Level = LogLevel.Information, Message = "Backup of {Cluster} extended to {End}")]
    public static partial void Extended(ILogger logger, string cluster, LogPosition end);

    [LoggerMessage(EventId = 5803, Level = LogLevel.Warning, Message = "Backup: {Reason}; trying another member")]
    public static partial void SourceFailed(ILogger logger, string reason);

    [LoggerMessage(
        EventId = 5804, Level = LogLevel.Information,
        Message = "Restored backup of {From} at {Position} into '{Folder}' for cluster {To}")]
    public static partial void Restored(ILogger logger, string from, LogPosition position, string folder, string to);

    [LoggerMessage(
        EventId = 5805, Level = LogLevel.Warning,
        Message = "Backup: {Member} has no leader, and does not know whether its entries after {Committed} up to {End} are committed. They "
            + "are saved, because they may be acknowledged writes; they may also be writes whose clients got no answer")]
    public static partial void WholeLogSaved(ILogger logger, NetworkAddress member, ulong committed, ulong end);
}
