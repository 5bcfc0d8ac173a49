// One table of components, which StopTest, a scenario and CoyoteTest must judge alike, and `simgraph test` too unless it misses a row.

using System.Threading.Channels;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Postbox;
using Xunit;

namespace StopTable;

internal enum StopVerdict
{
    Sound,

    /// <summary>The lesser finding, which <c>AllowsCancelledLoops</c> accepts.</summary>
    CancelledLoop,
    Leak,
}

/// <param name="Name">Names the row.</param>
/// <param name="Verdict">What the rule for stops says about it.</param>
/// <param name="Work">A part of the name of the work that a failure reports.</param>
/// <param name="Create">Returns an <see cref="IHostedService"/> or an <see cref="IHost"/>.</param>
internal sealed record StopCase(string Name, StopVerdict Verdict, string? Work, Func<object> Create)
{
    public static TimeSpan RunTime => TimeSpan.FromSeconds(1);

    public static StopCase[] All =>
    [
        new("Awaited_loop", StopVerdict.Sound, null, static () => new Loop(awaits: true)),
        new("Cancelled_loop", StopVerdict.CancelledLoop, "Loop.RunAsync", static () => new Loop(awaits: false)),
        new("Forgotten_reader", StopVerdict.Leak, "Reader.ReadAsync", static () => new Reader()),
        new("Forgotten_timer", StopVerdict.Leak, "Ticker.Tick", static () => new Ticker()),
        new("Forgotten_thread", StopVerdict.Leak, "Sleeper.Sleep", static () => new Sleeper()),
        new("Forgotten_inside_DotNet", StopVerdict.Leak, "Parallel.ForEachAsync", static () => new Workers()),
        new("Singleton_of_a_host", StopVerdict.Sound, null, CreateHost),
        new("Package_that_nothing_resumes", StopVerdict.Sound, null, static () => new Client(static bus => bus.Receive())),
        new("Package_that_only_ends", StopVerdict.Sound, null, static () => new Client(static bus => bus.PollUntilStopped())),
        new("Package_on_a_timer", StopVerdict.Leak, "Bus.PollAsync", static () => new Client(static bus => bus.PollForever())),
        new("Package_that_starts_late", StopVerdict.Leak, "Bus.ConnectAsync", static () => new Client(static bus => bus.Connect())),
        new("Static_timer_of_a_package", StopVerdict.Sound, null, static () => new Client(static _ => Bus.UseClock())),
        new("Static_timer", StopVerdict.Sound, null, static () => new Client(static _ => GC.KeepAlive(Clock.Timer))),
        new("Loop_of_a_static_constructor", StopVerdict.Sound, null, static () => new Client(static _ => Settings.Use())),
        new("Loop_of_a_static_Lazy", StopVerdict.Sound, null, static () => new Client(static _ => GC.KeepAlive(Cache.Loop.Value))),
    ];

    /// <summary>The rows that only a second start in one process decides, which <c>simgraph test</c> does not make.</summary>
    public static StopCase[] Repeated =>
    [
        new("Timer_in_a_static_field", StopVerdict.Leak, "Pulse.Beat", static () => new Client(static _ => Pulse.Replace())),
        new("Singleton_without_a_Lazy", StopVerdict.Sound, null, static () => new Client(static _ => Rates.Use())),
    ];

    public static TheoryData<string> Names => [.. All.Concat(Repeated).Select(static row => row.Name)];

    /// <summary>
    /// The failing rows that <c>simgraph test</c> lets pass. It accepts work that only ends, and follows only the user's own methods.
    /// </summary>
    public static string[] MissedByCommand =>
        ["Cancelled_loop", "Forgotten_inside_DotNet", "Package_on_a_timer", "Package_that_starts_late"];

    private static TimeSpan Period => TimeSpan.FromSeconds(3);

    public static StopCase Named(string name) => All.Concat(Repeated).Single(row => row.Name == name);

    public static Task StartAsync(object component, CancellationToken cancellation) =>
        component is IHost host ? host.StartAsync(cancellation) : ((IHostedService)component).StartAsync(cancellation);

    public static Task StopAsync(object component, CancellationToken cancellation) =>
        component is IHost host ? host.StopAsync(cancellation) : ((IHostedService)component).StopAsync(cancellation);

    /// <summary>Compares the verdict with that of a test.</summary>
    /// <param name="test">Runs the test, with or without <c>AllowsCancelledLoops</c>, and with the names that it accepts.</param>
    public void Check(Action<bool, string[]> test)
    {
        string? FailureOf(bool allowsLoops, params string[] accepted) => Record.Exception(() => test(allowsLoops, accepted))?.Message;

        string? failure = FailureOf(allowsLoops: false);
        if (Verdict == StopVerdict.Sound)
        {
            Assert.True(failure is null, failure);
            return;
        }

        Assert.Matches($"To accept .*{Work}", failure);
        Assert.Equal(Verdict == StopVerdict.CancelledLoop, failure!.Contains("AllowsCancelledLoops", StringComparison.Ordinal));
        failure = Verdict == StopVerdict.CancelledLoop ? FailureOf(allowsLoops: true) : FailureOf(allowsLoops: false, $"*{Work}*");
        Assert.True(failure is null, failure);
    }

    /// <summary>The whole life of the component.</summary>
    public async Task RunAsync()
    {
        object component = Create();
        await StartAsync(component, CancellationToken.None);
        await Task.Delay(RunTime, CancellationToken.None);
        await StopAsync(component, CancellationToken.None);
        if (component is IAsyncDisposable disposable)
        {
            await disposable.DisposeAsync();
        }
    }

    private static IHost CreateHost()
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddSingleton<Singleton>().AddSingleton<IHostLifetime, Lifetime>();
        IHost host = builder.Build();
        _ = host.Services.GetRequiredService<Singleton>();
        return host;
    }

    private static async Task RepeatAsync()
    {
        while (true)
        {
            await Task.Delay(Period, CancellationToken.None);
        }
    }

#pragma warning disable CA1001 // The components leak on purpose.
    private sealed class Loop(bool awaits) : IHostedService
    {
        private readonly CancellationTokenSource _stop = new();
        private Task _loop = Task.CompletedTask;

        public Task StartAsync(CancellationToken cancellationToken)
        {
            _loop = RunAsync();
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken)
        {
            _stop.Cancel();
            return awaits ? _loop : Task.CompletedTask;
        }

        private async Task RunAsync()
        {
            while (!_stop.IsCancellationRequested)
            {
                await Task.Delay(Period, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private sealed class Reader : IHostedService
    {
        private readonly Channel<int> _items = Channel.CreateUnbounded<int>();

        public Task StartAsync(CancellationToken cancellationToken)
        {
            _ = ReadAsync();
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        private async Task ReadAsync() => await _items.Reader.ReadAsync(CancellationToken.None);
    }

    private sealed class Ticker : IHostedService
    {
        private Timer? _timer;

        public Task StartAsync(CancellationToken cancellationToken)
        {
            _timer = new Timer(Tick, null, Period, Period);
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken)
        {
            GC.KeepAlive(_timer);
            return Task.CompletedTask;
        }

        private static void Tick(object? state) => GC.KeepAlive(state);
    }
#pragma warning restore CA1001

    private sealed class Sleeper : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            new Thread(Sleep) { IsBackground = true }.Start();
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        private static void Sleep() => Thread.Sleep(Timeout.Infinite);
    }

    private sealed class Workers : IHostedService
    {
        private readonly Channel<int> _items = Channel.CreateUnbounded<int>();

        public Task StartAsync(CancellationToken cancellationToken)
        {
            _ = Parallel.ForEachAsync(_items.Reader.ReadAllAsync(CancellationToken.None), CancellationToken.None, static (_, _) => default);
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }

    private sealed class Client(Action<Bus> start) : IHostedService
    {
        private readonly Bus _bus = new();

        public Task StartAsync(CancellationToken cancellationToken)
        {
            start(_bus);
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => _bus.StopAsync();
    }

    private sealed class Singleton : IAsyncDisposable
    {
        private readonly Loop _loop = new(awaits: true);

        public Singleton() => _ = _loop.StartAsync(CancellationToken.None);

        public async ValueTask DisposeAsync() => await _loop.StopAsync(CancellationToken.None);
    }

    // The default one registers for the signals of the real process.
    private sealed class Lifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }

    private static class Cache
    {
#pragma warning disable VSTHRD011 // Nothing blocks on the task.
        public static readonly Lazy<Task> Loop = new(RepeatAsync);
#pragma warning restore VSTHRD011
    }

    private static class Clock
    {
        public static readonly Timer Timer = new(static _ => { }, null, Period, Period);
    }

    private static class Pulse
    {
        private static Timer? _latest;

        public static void Replace() => GC.KeepAlive(_latest = new Timer(Beat, null, Period, Period));

        private static void Beat(object? state) => GC.KeepAlive(_latest);
    }

    // No field keeps its loop, nor the job that the loop starts again and again.
    private static class Rates
    {
        private static bool _hasStarted;

        public static void Use()
        {
            _ = _hasStarted ? null : RefreshAsync();
            _hasStarted = true;
        }

        private static async Task RefreshAsync()
        {
            while (true)
            {
                _ = FetchAsync();
                await Task.Delay(Period, CancellationToken.None);
            }
        }

        private static async Task FetchAsync() => await Task.Delay(Period / 2, CancellationToken.None);
    }

    private static class Settings
    {
        private static readonly Task Refresh = RepeatAsync();

        public static void Use() => GC.KeepAlive(Refresh);
    }
}
