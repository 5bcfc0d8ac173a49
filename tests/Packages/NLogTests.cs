using NLog;
using NLog.Targets;
using Xunit;

namespace SimGraph.Tests.Packages;

/// <summary>NLog writes a file through a queue, and is disposed while that still has lines.</summary>
public sealed class NLogTests
{
    private const string LogFile = "/logs/server.log";

    [Fact]
    public void A_written_line_is_in_the_file_and_the_log_stops() => PackageTest.Stops("NLog", static _ => CreateLog(), new()
    {
        Call = static (log, token) => WriteAsync(log, token),
        RunTime = TimeSpan.FromSeconds(2),
    });

    private static LogFactory CreateLog() => new LogFactory().Setup()
        .LoadConfiguration(static rules => rules.ForLogger().WriteToFile(LogFile).WithAsync()).LogFactory;

    private static async Task WriteAsync(LogFactory log, CancellationToken token)
    {
        // A logger hides the errors of the disk. The target tells its caller whether it has written the line.
        string line = $"{Guid.NewGuid()}";
        var written = new TaskCompletionSource<Exception?>(TaskCreationOptions.RunContinuationsAsynchronously);
        Target target = log.Configuration?.LoggingRules[0].Targets[0] ?? throw new ObjectDisposedException(nameof(log));
        target.WriteAsyncLogEvent(new LogEventInfo(LogLevel.Info, "test", line).WithContinuation(error => written.TrySetResult(error)));
        if (await written.Task.WaitAsync(TimeSpan.FromSeconds(5), token) is { } failure)
        {
            throw new IOException("the line was not written", failure);
        }

        using var reader = new StreamReader(new FileStream(LogFile, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        Assert.Contains($"|INFO|test|{line}", await reader.ReadToEndAsync(token), StringComparison.Ordinal);
        await Task.Delay(100, token);
    }
}
