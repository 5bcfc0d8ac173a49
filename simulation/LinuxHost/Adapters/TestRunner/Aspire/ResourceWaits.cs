using Microsoft.Extensions.Logging;

namespace SimGraph.TestRunner.Aspire;

#pragma warning disable CA1812 // The service provider creates it.

/// <summary>Reports the resources for which tests wait. Aspire shows a wait only to the logger of its notification service.</summary>
/// <typeparam name="T">That service.</typeparam>
internal sealed class ResourceWaits<T>(ILoggerFactory loggers, ResourceRunner runner) : ILogger<T>
{
    private readonly ILogger<T> _logger = loggers.CreateLogger<T>();

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => _logger.BeginScope(state);

    public bool IsEnabled(LogLevel logLevel) => logLevel == LogLevel.Debug || _logger.IsEnabled(logLevel);

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        if (state is IReadOnlyList<KeyValuePair<string, object?>> and [{ Value: string resource }, .., { Value: string format }]
            && format.StartsWith("Waiting for resource '", StringComparison.Ordinal))
        {
            runner.OnWaiting(resource);
        }

        _logger.Log(logLevel, eventId, state, exception, formatter);
    }
}
