using Microsoft.Extensions.Logging;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// Loggers that write to the trace while it is being recorded, and otherwise cost only a check. Log text is not part of the hash.
/// </summary>
internal sealed class SimulatedLoggerFactory(Incarnation process) : ILoggerFactory
{
    public ILogger CreateLogger(string categoryName) => new Logger(process, categoryName[(categoryName.LastIndexOf('.') + 1)..]);

    public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException("a simulated process logs into its trace only");

    public void Dispose()
    {
    }

    private sealed class Logger(Incarnation process, string category) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => process.IsAlive && process.World.Trace.IsRecording;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                string text = formatter(state, exception);
                process.World.Trace.Log(process.Machine, logLevel, category, exception is null ? text : $"{text}: {exception.Message}");
            }
        }
    }
}
