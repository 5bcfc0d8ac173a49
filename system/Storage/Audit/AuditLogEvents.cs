using Microsoft.Extensions.Logging;

namespace SimGraph.Storage.Audit;

/// <summary>Log messages of the audit log. Event ids 2101 to 2119.</summary>
internal static partial class AuditLogEvents
{
    [LoggerMessage(EventId = 2101, Level = LogLevel.Information,
        Message = "Audit log '{Directory}' opened: {Files} files, next event {Next}, {BytesCut} bytes cut")]
    public static partial void LogOpened(ILogger logger, string directory, int files, ulong next, long bytesCut);

    [LoggerMessage(EventId = 2102, Level = LogLevel.Warning,
        Message = "A torn tail of {Bytes} bytes is cut: {Defect}. Unless the disk damaged it later, it was never acknowledged")]
    public static partial void LogTailCut(ILogger logger, AuditDefect defect, long bytes);

    [LoggerMessage(EventId = 2103, Level = LogLevel.Debug, Message = "{File}: created")]
    public static partial void LogFileBegun(ILogger logger, string file);

    [LoggerMessage(EventId = 2104, Level = LogLevel.Debug, Message = "{File}: compressed from {PlainBytes} to {Bytes} bytes")]
    public static partial void LogCompressed(ILogger logger, string file, long plainBytes, long bytes);

    [LoggerMessage(
        EventId = 2105, Level = LogLevel.Information, Message = "Retention removed {Files} files; the chain begins with event {First}")]
    public static partial void LogRetired(ILogger logger, int files, ulong first);

    [LoggerMessage(EventId = 2106, Level = LogLevel.Critical,
        Message = "Audit log '{Directory}' has failed, and is retried every second; check its disk")]
    public static partial void LogFailed(ILogger logger, Exception exception, string directory);

    [LoggerMessage(EventId = 2107, Level = LogLevel.Warning, Message = "{File}: compression failed and is retried later")]
    public static partial void LogCompressionFailed(ILogger logger, Exception exception, string file);

    [LoggerMessage(EventId = 2108, Level = LogLevel.Warning, Message = "Retention of audit log '{Directory}' failed and is retried later")]
    public static partial void LogRetentionFailed(ILogger logger, Exception exception, string directory);

    [LoggerMessage(EventId = 2109, Level = LogLevel.Error,
        Message = "Retention is suspended, because it does not remove damaged files: {Defect}")]
    public static partial void LogRetentionWaits(ILogger logger, AuditDefect defect);

    [LoggerMessage(EventId = 2110, Level = LogLevel.Warning,
        Message = "The wall clock moved by {Jump} relative to the monotonic clock; age-based retention is suspended for {SettleTime}")]
    public static partial void LogClockJumped(ILogger logger, TimeSpan jump, TimeSpan settleTime);

    [LoggerMessage(EventId = 2111, Level = LogLevel.Warning,
        Message = "Audit log '{Directory}' is complete, but not sealed: damage of its last batch would look like a torn write")]
    public static partial void LogNotSealed(ILogger logger, Exception exception, string directory);

    [LoggerMessage(EventId = 2112, Level = LogLevel.Warning,
        Message = "Audit log '{Directory}' has recovered; {Dropped} events were lost since it was opened")]
    public static partial void LogRecovered(ILogger logger, string directory, long dropped);

    [LoggerMessage(EventId = 2113, Level = LogLevel.Critical,
        Message = "Audit log '{Directory}' is stopped while its disk still fails: {Count} events are lost")]
    public static partial void LogEventsLost(ILogger logger, string directory, long count);
}
