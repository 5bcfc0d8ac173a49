using Xunit;

namespace StopTests;

/// <summary>Stops with parameters. Each test waits for the start, so only an earlier stop meets the defect.</summary>
public sealed class Arguments
{
    private enum Reason
    {
        Failure,
        Done,
    }

    [Fact]
    public Task Reason_and_text() => RenewAsync(static lease => lease.StopAsync(Reason.Done, "bye", CancellationToken.None));

    [Fact]
    public Task Options() => RenewAsync(static lease => lease.CloseAsync(new Farewell([new IOException("bye")], TimeSpan.FromSeconds(1))));

    [Fact]
    public Task Nullable_token() => RenewAsync(static lease => lease.StopAsync(CancellationToken.None));

    [Fact]
    public Task Delegate_that_cannot_be_repeated() => RenewAsync(static lease => lease.ShutdownAsync(static () => { }));

    [Fact]
    public void Argument_that_cannot_be_boxed() => new Jobs().Shutdown("bye".AsSpan(), out _);

    [Fact]
    public async Task Key_of_one_job()
    {
        var jobs = new Jobs();
        jobs.Start("first");
        jobs.Start("second");
        await jobs.StopAsync("first");
        jobs.Close(1);
    }

    [Fact]
    public void Flag_that_skips_the_wait()
    {
        var jobs = new Jobs();
        jobs.Start("first");
        Thread.Sleep(10);
        jobs.Stop(waits: false);
    }

    private static async Task RenewAsync(Func<Renewal, Task> stop)
    {
        var lease = new Renewal();
        lease.Start();
        await Task.Delay(500);
        await stop(lease);
    }

    private sealed record Farewell(List<Exception> Errors, TimeSpan Linger);

    /// <summary>Its stops do nothing with other arguments than those of the tests, and miss a timer that is created later.</summary>
    private sealed class Renewal
    {
        private Timer? _timer;
        private int _renewals;

        public void Start() => _ = AcquireAsync();

        public Task StopAsync(Reason reason, string text, CancellationToken cancellation) =>
            EndAsync($"{reason} {text} {cancellation.CanBeCanceled}", "Done bye False");

        public Task StopAsync(CancellationToken? cancellation) => EndAsync($"{cancellation?.CanBeCanceled}", "False");

        public Task CloseAsync(Farewell farewell) => EndAsync($"{farewell.Errors[0].Message} {farewell.Linger.Seconds}", "bye 1");

        public Task ShutdownAsync(Action done) => EndAsync($"{done is not null}", "True");

        private async Task EndAsync(string arguments, string expected)
        {
            Assert.Equal(expected, arguments);
            await (_timer?.DisposeAsync() ?? default);
        }

        private async Task AcquireAsync()
        {
            await Task.Delay(100);
            _timer = new Timer(_ => _renewals++, null, 1000, 1000);
        }
    }

    private sealed class Jobs
    {
        private readonly List<(string Name, CancellationTokenSource Stop, Task Loop)> _all = [];
        private int _rounds;

        public void Start(string name)
        {
            var stop = new CancellationTokenSource();
            _all.Add((name, stop, RunAsync(stop.Token)));
        }

        public Task StopAsync(string name) => _all.Find(job => job.Name == name).Stop.CancelAsync();

        public void Close(int index) => _all[index].Stop.Cancel();

        public void Shutdown(ReadOnlySpan<char> reason, out int count) => count = _all.Count + reason.Length;

        public void Stop(bool waits)
        {
            _all.ForEach(static job => job.Stop.Cancel());
            if (waits)
            {
                Task.WaitAll(_all.Select(static job => job.Loop), CancellationToken.None);
            }
        }

        private async Task RunAsync(CancellationToken stop)
        {
            while (!stop.IsCancellationRequested)
            {
                await Task.Delay(100, CancellationToken.None).ConfigureAwait(false);
                Interlocked.Increment(ref _rounds);
            }
        }
    }
}
