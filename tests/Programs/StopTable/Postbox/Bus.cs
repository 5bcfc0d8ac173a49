using System.Threading.Channels;

namespace Postbox;

/// <summary>Its stop awaits nothing. Each way to start it leaves another kind of work.</summary>
public sealed class Bus
{
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(3);
    private static readonly Lazy<Timer> Clock = new(static () => new Timer(static _ => { }, null, Period, Period));

    private readonly Channel<int> _messages = Channel.CreateUnbounded<int>();
    private readonly CancellationTokenSource _stop = new();

    public static event EventHandler? Changed;

    public int Rounds { get; private set; }

    public static void UseClock() => _ = Clock.Value;

    public static void Change() => Changed?.Invoke(null, EventArgs.Empty);

    /// <summary>Starts work, and disposes its semaphore before that has run.</summary>
    public static void Discard()
    {
        using var work = new SemaphoreSlim(0);
        _ = Task.Delay(1).ContinueWith(_ => work.Release(), TaskScheduler.Default);
    }

    public void Follow()
    {
        Changed += (_, _) => _messages.Writer.TryWrite(1);
        _ = FollowAsync();
    }

    public void Receive() => _ = ReceiveAsync();

    public void PollUntilStopped() => _ = PollAsync(_stop.Token);

    public void PollForever() => _ = PollAsync(CancellationToken.None);

    public void Connect() => _ = ConnectAsync();

    public Task StopAsync()
    {
        _stop.Cancel();
        return Task.CompletedTask;
    }

    private async Task ReceiveAsync() => await _messages.Reader.ReadAsync();

    private async Task FollowAsync() => await ReceiveAsync();

    private async Task PollAsync(CancellationToken cancellation)
    {
        for (; ; Rounds++)
        {
            await Task.Delay(Period, cancellation);
        }
    }

    // A stop before the end of the delay does not keep it from polling once.
    private async Task ConnectAsync()
    {
        await Task.Delay(Period);
        Rounds++;
        await PollAsync(_stop.Token);
    }
}
