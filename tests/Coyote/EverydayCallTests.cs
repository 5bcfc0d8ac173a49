using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Microsoft.Extensions.Hosting;
using SimGraph.Coyote;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>Correct code that uses the tasks, locks and channels of .NET holds, also in libraries that are not rewritten.</summary>
public sealed class EverydayCallTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    [Fact]
    public void Combinators_end_after_tasks_that_continue_asynchronously() => Holds(static async platform =>
    {
        using var stop = new CancellationTokenSource();
        Task DelayAsync(int hours) => platform.Clock.DelayAsync(hours * Hour, stop.Token);
        await Task.WhenAll(DelayAsync(1), DelayAsync(2));
        await Task.Run(() => DelayAsync(1));
        Task work = DelayAsync(1);
        Assert.Same(work, await Task.WhenAny(work, DelayAsync(900)));
        await stop.CancelAsync();
        var source = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await Task.WhenAll(source.Task, Task.Run(source.SetResult));
    });

    [Fact]
    public void A_lazy_value_is_made_once() => Holds(static async platform =>
    {
        int made = 0;
#pragma warning disable VSTHRD011 // Users write this.
        var value = new Lazy<Task<int>>(async () =>
        {
            made++;
            await platform.Clock.DelayAsync(Hour, default);
            return made;
        });
#pragma warning restore VSTHRD011
        Assert.Equal(2, (await Task.WhenAll(Task.Run(() => value.Value), Task.Run(() => value.Value))).Sum());
    });

    [Fact]
    public void Disposal_waits_for_a_running_callback() => Holds(static async _ =>
    {
        using var stop = new CancellationTokenSource();
        async Task UseAsync(Func<Action, IDisposable> register)
        {
            int calls = 0;
            using (register(() => calls += 1))
            {
                await Task.Yield();
            }

            int seen = calls;
            await Task.Yield();
            Assert.Equal(seen, calls);
        }

        CancellationTokenSource Link(Action callback)
        {
            var linked = CancellationTokenSource.CreateLinkedTokenSource(stop.Token);
            linked.Token.Register(callback);
            return linked;
        }

        await Task.WhenAll(UseAsync(callback => stop.Token.Register(callback)), UseAsync(Link), Task.Run(stop.Cancel));
    });

    [Fact]
    public void A_lock_excludes_other_threads() => Holds(static async _ =>
    {
        var gate = new Lock();
        int count = 0;
        void Add()
        {
            lock (gate)
            {
                Assert.True(gate.IsHeldByCurrentThread);
                count++;
            }
        }

        await Task.WhenAll(Task.Run(Add), Task.Run(Add));
        Assert.Equal((2, false), (count, gate.IsHeldByCurrentThread));
    });

    [Fact]
    public void Delays_and_limits_use_the_clock_that_they_get() => Holds(static async platform =>
    {
        long start = platform.Clock.GetTimestamp();
        using var stop = new CancellationTokenSource(2 * Hour, platform.Clock);
        var never = new TaskCompletionSource<int>();
        Assert.IsType<TimeoutException>(await FailureOfAsync(never.Task.WaitAsync(Hour, platform.Clock)));
        Assert.IsType<TaskCanceledException>(await FailureOfAsync(never.Task.WaitAsync(stop.Token)));
        await Task.Delay(Hour, platform.Clock, default).WaitAsync(2 * Hour, platform.Clock, default);
        Assert.Equal(3 * Hour, platform.Clock.GetElapsedTime(start));
    });

    [Fact]
    public void A_periodic_timer_ticks_until_it_is_cancelled() => Holds(static async platform =>
    {
        using var stop = new CancellationTokenSource(3 * Hour, platform.Clock);
        using var timer = new PeriodicTimer(Hour, platform.Clock);
        int ticks = 0;
        async Task CountAsync()
        {
            while (await timer.WaitForNextTickAsync(stop.Token))
            {
                ticks++;
            }
        }

        Assert.IsType<OperationCanceledException>(await FailureOfAsync(CountAsync()), exactMatch: false);
        Assert.InRange(ticks, 2, 3);
    });

    [Fact]
    public void A_cancelled_wait_takes_no_place_of_a_semaphore() => Holds(static async _ =>
    {
        using var stop = new CancellationTokenSource();
        using var places = new SemaphoreSlim(0);
        Task first = places.WaitAsync(stop.Token);
        await Task.WhenAll(Task.Run(stop.Cancel), Task.Run(places.Release));
        Assert.Equal(await FailureOfAsync(first) is not null, await places.WaitAsync(0));
        Assert.NotNull(await FailureOfAsync(places.WaitAsync(stop.Token)));
    });

    [Fact]
    public void A_bounded_channel_delivers_all_items() => Holds(static async _ =>
    {
        var channel = Channel.CreateBounded<int>(1);
        ValueTask WriteAsync(int item) => channel.Writer.WriteAsync(item);
        Task<int> sum = Task.Run(async () =>
        {
            int total = 0;
            await foreach (int item in channel.Reader.ReadAllAsync())
            {
                total += item;
            }

            return total;
        });
        await Task.WhenAll(Task.Run(async () => await WriteAsync(1)), WriteAsync(2).AsTask(), WriteAsync(4).AsTask());
        channel.Writer.Complete();
        await channel.Reader.Completion;
        Assert.Equal(7, await sum);
    });

    [Fact]
    public void A_read_of_a_channel_can_be_cancelled_during_a_write() => Holds(static async _ =>
    {
        using var stop = new CancellationTokenSource();
        var channel = Channel.CreateBounded<int>(1);
        Task<int> read = channel.Reader.ReadAsync(stop.Token).AsTask();
        await Task.WhenAll(Task.Run(stop.Cancel), Task.Run(() => channel.Writer.TryWrite(1)));
        Assert.Equal(await FailureOfAsync(read) is null ? 0 : 1, channel.Reader.Count);
    });

    [Fact]
    public void Random_numbers_with_a_seed_are_allowed() => Holds(static _ => Task.FromResult(new Random(1).Next()));

    [Fact]
    public void A_task_that_only_signals_the_test_need_not_be_awaited() => Holds(static async platform =>
    {
        var signal = new TaskCompletionSource();
        _ = Task.Run(() => signal.SetResult());
        await signal.Task;
    });

    [Fact]
    public void Every_form_of_await_works() => Holds(static async _ =>
    {
        static async IAsyncEnumerable<int> CountAsync()
        {
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            yield return await PooledAsync().Preserve();
        }

        [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
        static async ValueTask<int> PooledAsync() => await Task.Run(static () => 1).ConfigureAwait(false);
        await using ConfiguredAsyncDisposable stream = new MemoryStream().ConfigureAwait(false);
        DayOfWeek day = default;
        await foreach (int item in CountAsync().ConfigureAwait(false))
        {
            await foreach (Task<int> ended in Task.WhenEach(Task.Run(() => item)))
            {
                Interlocked.Exchange(ref day, (DayOfWeek)await ended);
            }
        }

        Assert.Equal(DayOfWeek.Monday, day);
    });

    [Fact]
    public void A_scheduler_of_the_code_keeps_its_promise() => Holds(static async _ =>
    {
        var exclusive = new TaskFactory(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler);
        int count = 0;
#pragma warning disable xUnit1051 // The factory has the token.
        await Task.WhenAll(exclusive.StartNew(() => count++), exclusive.StartNew(() => count++));
#pragma warning restore xUnit1051
        Assert.Equal(2, count);
    });

    [Fact]
    public void A_background_service_starts_and_stops() => Holds(static async _ =>
    {
        using var worker = new Worker();
        await worker.StartAsync(default);
        await Task.Delay(2.5 * Hour, TimeProvider.System, default);
        await worker.StopAsync(default);
        Assert.Equal(2, worker.Rounds);
    });

    private static void Holds(Func<IPlatform, Task> scenario) => CoyoteTest.Run(scenario, Failures.Few);

    private static async Task<Exception?> FailureOfAsync(Task task)
    {
        try
        {
            await task;
            return null;
        }
        catch (Exception exception) when (exception is OperationCanceledException or TimeoutException)
        {
            return exception;
        }
    }

    private sealed class Worker : BackgroundService
    {
        internal int Rounds { get; private set; }

        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            using var timer = new PeriodicTimer(Hour);
            while (await timer.WaitForNextTickAsync(stoppingToken))
            {
                Rounds++;
            }
        }
    }
}
