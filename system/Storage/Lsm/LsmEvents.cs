using Microsoft.Extensions.Logging;

namespace SimGraph.Storage.Lsm;

/// <summary>Log messages of a tree. Event ids 2041 to 2059.</summary>
internal static partial class LsmEvents
{
    [LoggerMessage(EventId = 2041, Level = LogLevel.Information,
        Message = "Tree '{Folder}' opened: {Tables} tables, everything up to {Sequence}; {Orphans} left-over files removed, {BytesCut} "
            + "bytes of the manifest cut")]
    public static partial void LogOpened(ILogger logger, string folder, int tables, ulong sequence, int orphans, int bytesCut);

    [LoggerMessage(
        EventId = 2042, Level = LogLevel.Debug,
        Message = "{File}: flushed, {Entries} versions, {Bytes} bytes, everything up to {Sequence}")]
    public static partial void LogFlushed(ILogger logger, string file, long entries, long bytes, ulong sequence);

    [LoggerMessage(EventId = 2043, Level = LogLevel.Error, Message = "Tree '{Folder}': a flush failed and is retried in {Delay}")]
    public static partial void LogFlushFailed(ILogger logger, Exception exception, string folder, TimeSpan delay);

    [LoggerMessage(EventId = 2044, Level = LogLevel.Debug,
        Message = "Tree '{Folder}': compacted {Inputs} tables from level {Level} into {Outputs}, {BytesRead} to {BytesWritten} bytes")]
    public static partial void LogCompacted(
        ILogger logger, string folder, int inputs, int level, int outputs, long bytesRead, long bytesWritten);

    [LoggerMessage(EventId = 2045, Level = LogLevel.Error,
        Message = "Tree '{Folder}': a compaction failed without changing anything and is retried in {Delay}")]
    public static partial void LogCompactionFailed(ILogger logger, Exception exception, string folder, TimeSpan delay);

    [LoggerMessage(EventId = 2046, Level = LogLevel.Warning, Message = "{File}: could not be deleted; the deletion is retried")]
    public static partial void LogDeleteFailed(ILogger logger, Exception exception, string file);

    [LoggerMessage(EventId = 2047, Level = LogLevel.Critical,
        Message = "Tree '{Folder}' failed and accepts no more writes; restart the process")]
    public static partial void LogPoisoned(ILogger logger, Exception exception, string folder);

    [LoggerMessage(EventId = 2048, Level = LogLevel.Warning, Message = "Tree '{Folder}': writes wait: {Reason}")]
    public static partial void LogStalled(ILogger logger, string folder, string reason);

    [LoggerMessage(EventId = 2049, Level = LogLevel.Error, Message = "{File}: could not be written and is written again in {Delay}")]
    public static partial void LogManifestFailed(ILogger logger, Exception exception, string file, TimeSpan delay);

    [LoggerMessage(EventId = 2050, Level = LogLevel.Critical, Message = "{File} is damaged, so its tree accepts no more writes")]
    public static partial void LogDamaged(ILogger logger, Exception exception, string file);

    [LoggerMessage(EventId = 2051, Level = LogLevel.Debug, Message = "Tree '{Folder}': compacting to free about {Bytes} bytes")]
    public static partial void LogReclaiming(ILogger logger, string folder, long bytes);
}
