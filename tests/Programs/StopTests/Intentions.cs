using Xunit;

namespace StopTests;

/// <summary>Stops whose arguments or results show that they may leave work, and similar ones that may not.</summary>
public sealed class Intentions
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public Task Handle_of_one_job()
    {
        var export = new Export();
        Job first = export.Start();
        export.Start();
        return export.StopAsync(first);
    }

    [Fact]
    public Task Short_limit_in_options() => Started().StopAsync(new Grace(Second));

    [Fact]
    public void Short_limit_in_seconds() => Started().Stop(seconds: 1);

    [Fact]
    public void Limit_of_zero() => Started().Close(milliseconds: 0);

    [Fact]
    public Task Timeout_that_the_test_expects() => Assert.ThrowsAsync<TimeoutException>(Started().ShutdownAsync);

    [Fact]
    public void Deadline_of_a_spin() => Started().Shutdown();

    [Fact]
    public Task Code_that_is_validated() => Started().CloseAsync(1000, "bye");

    private static Export Started()
    {
        var export = new Export();
        export.Start();
        return export;
    }

    private sealed record Grace(TimeSpan Time);

    private sealed record Job(CancellationTokenSource Stop);

    private sealed class Export
    {
        private static readonly HashSet<int> Codes = [1000];

        private Task _job = Task.CompletedTask;
        private int _written;

        public Job Start()
        {
            var stop = new CancellationTokenSource();
            _job = WriteAsync(stop.Token);
            return new Job(stop);
        }

        public Task StopAsync(Job job) => _job.IsCompleted ? _job : job.Stop.CancelAsync();

        public async Task StopAsync(Grace grace) => await Task.WhenAny(_job, Task.Delay(grace.Time));

        public void Stop(int seconds) => _job.Wait(TimeSpan.FromSeconds(seconds));

        public void Close(int milliseconds) => _job.Wait(milliseconds);

        public Task ShutdownAsync() => _job.WaitAsync(Second);

        public void Shutdown() => SpinWait.SpinUntil(() => _job.IsCompleted, Second);

        public async Task CloseAsync(int code, string reason)
        {
            if (!Codes.Contains(code) || string.Equals(reason, "drain", StringComparison.Ordinal))
            {
                await _job;
            }
        }

        private async Task WriteAsync(CancellationToken stop)
        {
            await Task.Delay(30_000, stop).ConfigureAwait(false);
            _written++;
        }
    }
}
