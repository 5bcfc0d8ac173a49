using System.Collections.Concurrent;
using System.Data.Common;

namespace Jobs;

/// <summary>Writes the log into a table, in batches.</summary>
public sealed class Sink(Store store) : BackgroundService, ILoggerProvider, ILogger
{
    private readonly ConcurrentQueue<string> _lines = new();

    public ILogger CreateLogger(string categoryName) => this;

    public IDisposable? BeginScope<T>(T state) where T : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<T>(LogLevel logLevel, EventId eventId, T state, Exception? exception, Func<T, Exception?, string> formatter) =>
        _lines.Enqueue(formatter(state, exception));

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(10));
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                while (_lines.TryDequeue(out string? line))
                {
                    await store.RunAsync($"INSERT INTO journal VALUES ('{line.Replace("'", "''")}')");
                }
            }
            catch (DbException)
            {
                // A log may lack a line.
            }
        }
    }
}
