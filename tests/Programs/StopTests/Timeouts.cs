using System.Threading.Channels;
using Xunit;

namespace StopTests;

/// <summary>Stops that wait for their work, in vain or not.</summary>
public sealed class Timeouts
{
    [Fact]
    public Task Task_that_never_begins() => UseAsync(new Pump(), static pump => pump.Start());

    [Fact]
    public Task Part_of_a_facade() => UseAsync(new Station(), static station => station.Start());

    [Fact]
    public Task Thread_that_is_not_woken() => UseAsync(new Drain(), static drain => drain.Start());

    [Fact]
    public Task Delay_without_a_token() =>
        UseAsync(new Ticker(static () => Task.CompletedTask), static ticker => ticker.Start(sleeps: true));

    [Fact]
    public Task Handler_that_the_test_blocks() =>
        UseAsync(new Ticker(static async () => await Task.Delay(TimeSpan.FromMinutes(1))), static ticker => ticker.Start(sleeps: false));

    [Fact]
    public Task Handler_that_blocks_its_thread() => UseAsync(new Drain(), static drain => drain.Start(static () => Thread.Sleep(60_000)));

    [Fact]
    public Task Stop_that_polls_a_slow_thread() => UseAsync(new Flusher(), static flusher => flusher.Start());

    [Fact]
    public async Task Stop_that_always_hangs()
    {
        await using var reader = new Reader();
        reader.Start();
    }

    private static async Task UseAsync<T>(T owner, Action<T> start)
        where T : notnull
    {
        start(owner);
        await Task.Delay(50);
        (owner as IDisposable)?.Dispose();
        await ((owner as IAsyncDisposable)?.DisposeAsync() ?? default);
    }
}

internal sealed class Pump : IDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly ManualResetEventSlim _ended = new();

    public void Start() => _ = Task.Run(RunAsync, _stop.Token);

    public void Dispose()
    {
        _stop.Cancel();
        _ended.Wait(10_000);
    }

    private async Task RunAsync()
    {
        await Task.Delay(Timeout.Infinite, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _ended.Set();
    }
}

internal sealed class Station : IDisposable
{
    private readonly Pump _pump = new();

    public void Start() => _pump.Start();

    public void Dispose() => _pump.Dispose();
}

internal sealed class Drain : IDisposable
{
    private readonly SemaphoreSlim _items = new(0);
    private Thread? _thread;

    public void Start(Action? handler = null)
    {
        _thread = new Thread(() => (handler ?? _items.Wait)()) { IsBackground = true };
        _thread.Start();
    }

    public void Dispose() => _thread!.Join(2000);
}

internal sealed class Flusher : IDisposable
{
    private Thread? _thread;

    public void Start()
    {
        _thread = new Thread(static () => Thread.Sleep(2500));
        _thread.Start();
    }

    public void Dispose()
    {
        while (!_thread!.Join(1000))
        {
            Console.WriteLine("still flushing");
        }
    }
}

internal sealed class Ticker(Func<Task> handler) : IAsyncDisposable
{
    private Task _loop = Task.CompletedTask;

    public void Start(bool sleeps) => _loop = TickAsync(sleeps);

    public async ValueTask DisposeAsync() => await Task.WhenAny(_loop, Task.Delay(3000));

    private async Task TickAsync(bool sleeps)
    {
        await handler();
        await Task.Delay(sleeps ? 60_000 : 0);
    }
}

internal sealed class Reader : IAsyncDisposable
{
    private readonly Channel<int> _items = Channel.CreateBounded<int>(1);
    private Task _loop = Task.CompletedTask;

    public void Start() => _loop = ReadAsync();

    public async ValueTask DisposeAsync() => await _loop;

    private async Task ReadAsync() => await _items.Reader.ReadAsync();
}
