using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;

namespace SimGraph.Server;

/// <summary>The logging settings of the process.</summary>
internal sealed record ServerLogging(LogLevel Level, LogFormat Format, IEnumerable<KeyValuePair<string, LogLevel>> CategoryLevels)
{
    private const string Timestamp = "yyyy-MM-ddTHH:mm:ss.fffZ";

    public static ServerLogging Default { get; } = new(LogLevel.Information, LogFormat.Simple, []);

    /// <summary>
    /// Creates a console logger that writes single lines with UTC times. A node never blocks on the reader of its log: messages are dropped
    /// when the queue is full, and their count is written to standard error once the reader resumes.
    /// </summary>
    public ILoggerFactory Create() => LoggerFactory.Create(builder =>
    {
        builder.SetMinimumLevel(Level).AddFilter("Microsoft", Level > LogLevel.Warning ? Level : LogLevel.Warning);
        foreach ((string category, LogLevel level) in CategoryLevels)
        {
            builder.AddFilter(category, level);
        }

        AddConsole(builder).Services
            .Configure<ConsoleLoggerOptions>(static console => console.QueueFullMode = ConsoleLoggerQueueFullMode.DropWrite);
    });

    private ILoggingBuilder AddConsole(ILoggingBuilder builder) => Format switch
    {
        LogFormat.Systemd => builder.AddSystemdConsole(),
        LogFormat.Json => builder.AddJsonConsole(static console =>
        {
            console.UseUtcTimestamp = true;
            console.TimestampFormat = Timestamp;
        }),
        _ => builder.AddSimpleConsole(static console =>
        {
            console.SingleLine = true;
            console.UseUtcTimestamp = true;
            console.TimestampFormat = $"{Timestamp} ";
        }),
    };
}
