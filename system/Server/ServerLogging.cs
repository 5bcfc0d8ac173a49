using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;

namespace SimGraph.Server;

/// <summary>How the process logs.</summary>
internal sealed record ServerLogging(LogLevel Level, LogFormat Format, IEnumerable<KeyValuePair<string, LogLevel>> CategoryLevels)
{
    private const string Timestamp = "yyyy-MM-ddTHH:mm:ss.fffZ";

    public static ServerLogging Default { get; } = new(LogLevel.Information, LogFormat.Simple, []);

    /// <summary>
    /// To the console, one line each, in UTC. A node never waits for the reader of its log: messages that find the queue full are
    /// dropped, and their number is written to standard error once the reader continues.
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
