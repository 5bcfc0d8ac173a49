using Microsoft.Extensions.Logging;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// Loggers that write to the trace while it is being recorded, and otherwise cost only a check. Log text is not part of the hash.
/// </summary>
internal sealed class SimulatedLoggerFactory(Incarnation process) : ILoggerFactory
{
    private const int SecretLengthMin = 4;

    public ILogger CreateLogger(string categoryName) => new Logger(process, categoryName[(categoryName.LastIndexOf('.') + 1)..]);

    public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException("a simulated process logs into its trace only");

    public void Dispose()
    {
    }

    private sealed class Logger(Incarnation process, string category) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        // The code that formats a line may be preempted, and a seed must give the same run with and without a trace.
        public bool IsEnabled(LogLevel logLevel) =>
            process.IsAlive && (process.World.Trace.IsRecording || (process.World.PreemptsThreads && !process.Machine.IsStrict)
                || MayReportDiskError(logLevel));

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                // The message lacks the names of its values, as in "login with {Password} failed".
                string text = formatter(state, exception);
                foreach ((string name, object? value) in state as IReadOnlyList<KeyValuePair<string, object?>> ?? [])
                {
                    text = value is string { Length: >= SecretLengthMin } secret && Secrets.Labels(name)
                        ? text.Replace(secret, Secrets.Mask, StringComparison.Ordinal) : text;
                }

                text = exception is null ? text : $"{text}: {exception.Message}";
                if (MayReportDiskError(logLevel))
                {
                    process.DiskRules!.Warns($"{text}: {exception?.GetBaseException().Message}");
                }

                if (process.World.Trace.IsRecording)
                {
                    process.World.Trace.Log(process.Machine, logLevel, category, text);
                }
            }
        }

        private bool MayReportDiskError(LogLevel logLevel) =>
            logLevel >= LogLevel.Warning && process.DiskRules is { HasSeenFailure: true, HasReportedFailure: false };
    }
}
