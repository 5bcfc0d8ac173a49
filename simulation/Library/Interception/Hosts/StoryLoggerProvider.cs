using Microsoft.Extensions.Logging;

namespace SimGraph.Simulation.Interception.Hosts;

/// <summary>
/// Writes the log of a host to the trace of its run. Only some runs record a trace, but these loggers are enabled in all of them: ASP.NET
/// Core sends more headers if its log is enabled, and a seed must give the same run with and without a report.
/// </summary>
internal sealed class StoryLoggerProvider(ILoggerFactory trace) : ILoggerProvider
{
    // A story shows the requests themselves, which these parts of .NET would repeat in several lines each.
    private static readonly string[] TalkativeParts = ["Microsoft.AspNetCore.", "Microsoft.Hosting.", "System.Net.Http."];

    public ILogger CreateLogger(string categoryName) => new Logger(trace.CreateLogger(categoryName), LeastLevelOf(categoryName));

    public void Dispose()
    {
    }

    private static LogLevel LeastLevelOf(string category) =>
        Array.Exists(TalkativeParts, part => category.StartsWith(part, StringComparison.Ordinal)) ? LogLevel.Warning : LogLevel.Trace;

    private sealed class Logger(ILogger trace, LogLevel least) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= least && logLevel != LogLevel.None;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                // Formatting may throw or have effects, so every run does it.
                string message = formatter(state, exception);
                trace.Log(logLevel, eventId, state, exception, (_, _) => message);
            }
        }
    }
}
