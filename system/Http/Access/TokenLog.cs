using Microsoft.Extensions.Logging;

namespace SimGraph.Http.Access;

/// <summary>The log messages of access control; event ids 8050 to 8059.</summary>
internal static partial class TokenLog
{
    [LoggerMessage(EventId = 8050, Level = LogLevel.Information, Message = "{File} has changed: its {Count} HTTP tokens are in force")]
    public static partial void Reloaded(ILogger logger, string file, int count);

    [LoggerMessage(
        EventId = 8051, Level = LogLevel.Warning,
        Message = "The token file is invalid, so only the {Count} tokens of its valid lines are in force: {Reason}")]
    public static partial void Invalid(ILogger logger, int count, string reason);
}
