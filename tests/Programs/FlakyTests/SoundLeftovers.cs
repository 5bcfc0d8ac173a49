using System.Net;
using System.Net.Sockets;

namespace SimGraph.FlakyTests;

/// <summary>Correct tests that resemble leaks, unobserved exceptions or calls to the outside. They must never be reported.</summary>
[TestClass]
public sealed class SoundLeftovers
{
    [Test]
    public async Task Abandons_its_time_limits()
    {
        var limit = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        await Task.WhenAny(Task.Delay(1), Task.Delay(TimeSpan.FromMinutes(5), limit.Token));
    }

    [Test]
    public void Starts_a_singleton() => Singleton.Use();

    [Test]
    public void Sees_that_its_task_has_failed() => Expect.True(FailAsync().IsFaulted);

    [Test]
    public void Discards_a_canceled_task() => _ = Task.Run(static () => new CancellationToken(true).ThrowIfCancellationRequested());

    [Test]
    public void Ends_its_accept_loop_by_closing()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _ = AcceptAsync();

        async Task AcceptAsync() => (await listener.AcceptSocketAsync().ConfigureAwait(false)).Dispose();
    }

    [Test]
    public async Task Expects_an_unknown_host()
    {
        Exception? failure = await Dns.GetHostAddressesAsync("pay.example").ContinueWith(static task => task.Exception?.InnerException);
        Expect.True(failure is SocketException);
    }

    [Test]
    public void Ends_its_synchronization_context()
    {
        SynchronizationContext? before = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(new EndedContext());
        _ = DelayAsync();
        SynchronizationContext.SetSynchronizationContext(before);

        static async Task DelayAsync() => await Task.Delay(5);
    }

    private static async Task FailAsync()
    {
        await Task.CompletedTask;
        throw new InvalidOperationException();
    }

    private sealed class EndedContext : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state)
        {
        }
    }

    private static class Singleton
    {
        private static readonly Timer Cleaner = new(static _ => { }, null, 60_000, 60_000);
        private static readonly Task Loop = Task.Run(static async () =>
        {
            while (true)
            {
                await WaitAsync();
            }
        });

        public static void Use() => Expect.True(Cleaner is not null && !Loop.IsCompleted);

        private static async Task WaitAsync() => await Task.Delay(400);
    }
}
