using Microsoft.Extensions.Logging;

namespace SimGraph.Http;

/// <summary>The log messages of this project; event ids 8000 to 8099.</summary>
internal static partial class HttpLog
{
    [LoggerMessage(EventId = 8001, Level = LogLevel.Warning, Message = "{Count} HTTP requests did not end within {Limit} and are cut off")]
    public static partial void CutOff(ILogger logger, int count, TimeSpan limit);

    [LoggerMessage(EventId = 8002, Level = LogLevel.Error, Message = "{Method} {Route} failed")]
    public static partial void Failed(ILogger logger, string method, string route, Exception exception);

    [LoggerMessage(
        EventId = 8003, Level = LogLevel.Critical,
        Message = "The audit log has failed: changes are refused until its disk works again")]
    public static partial void AuditFailed(ILogger logger, Exception exception);

    [LoggerMessage(EventId = 8010, Level = LogLevel.Warning, Message = "An upload could not be stored, so its import is refused")]
    public static partial void UploadNotStored(ILogger logger, Exception exception);
}
