using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Time;
using SimGraph.Server;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Server;

public sealed class HungDiskAlertTests
{
    [Fact]
    public void Only_a_call_that_does_not_return_is_logged_and_named()
    {
        var disk = new FileSystemDisk(Path.GetTempPath());
        var log = new Lines();

        Assert.Null(Worlds.Run(1, async (_, harness) =>
        {
            await using var alert = new HungDiskAlert(disk, harness.Clock, log);
            for (int i = 0; i < 10; i++)
            {
                using PendingCalls.Call slow = disk.Calls.Begin("slow");
                await harness.Clock.DelayAsync(TimeSpan.FromSeconds(4.1), CancellationToken.None);
            }

            Assert.Null(alert.Hang);
            using PendingCalls.Call hung = disk.Calls.Begin("wal.log");
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(30), CancellationToken.None);
            Assert.Contains(Path.Join(disk.RootDirectory, "wal.log"), alert.Hang, StringComparison.Ordinal);
        }).Violation);

        Assert.Collection(
            log, static line => Assert.Matches("wal.log.* 10 s", line), static line => Assert.Matches("wal.log.* 20 s", line));
    }

    private sealed class Lines : List<string>, ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            Add(formatter(state, exception));
    }
}
