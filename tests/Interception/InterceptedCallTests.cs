using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Threading.Channels;
using System.Threading.Tasks.Dataflow;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

public sealed class InterceptedCallTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);
    private static readonly Random StaticRandom = new(); // Unseeded: the run must seed it.

    private static readonly Dictionary<string, Func<Task>> WaitsOfAnHour = new()
    {
        ["Task.Delay"] = static () => Task.Delay(Hour),
        ["a token with a limit"] = static async () =>
        {
            using var limit = new CancellationTokenSource(Hour);
            await Assert.ThrowsAsync<TaskCanceledException>(() => Task.Delay(Timeout.Infinite, limit.Token));
        },
        ["WaitAsync"] = static () => Assert.ThrowsAsync<TimeoutException>(static () => new TaskCompletionSource().Task.WaitAsync(Hour)),
        ["PeriodicTimer"] = static async () => await new PeriodicTimer(Hour).WaitForNextTickAsync(),
        ["a timer that only its task refers to"] = static () =>
        {
            var fired = new TaskCompletionSource();
            var timer = new Timer(_ => fired.SetResult(), null, Hour, Timeout.InfiniteTimeSpan);
            GC.Collect();
            GC.WaitForPendingFinalizers();
            return fired.Task.ContinueWith(_ => timer.Dispose(), TaskScheduler.Default);
        },
    };

    private static readonly Dictionary<string, Func<Action, Task>> UsesOfThePool = new()
    {
        ["QueueUserWorkItem"] = static work =>
        {
            ThreadPool.QueueUserWorkItem(_ => work());
            return Task.Delay(1);
        },
        ["LongRunning"] = static work => Task.Factory.StartNew(work, TaskCreationOptions.LongRunning),
        ["Parallel.ForEachAsync"] = static work => Parallel.ForEachAsync([1], async (_, token) => await Task.Run(work, token)),
        ["Parallel.For"] = static work => Task.FromResult(Parallel.For(0, 100, index => (index == 99 ? work : null)?.Invoke())),
        ["Dataflow"] = static work =>
        {
            var block = new ActionBlock<int>(_ => work());
            block.Post(1);
            block.Complete();
            return block.Completion;
        },
    };

    public static TheoryData<string> Waits => [.. WaitsOfAnHour.Keys];

    public static TheoryData<string> Uses => [.. UsesOfThePool.Keys];

    [Theory]
    [MemberData(nameof(Waits))]
    public void Timers_and_clocks_have_virtual_time(string wait) => Runs.Passing(async _ =>
    {
        (DateTimeOffset start, long timestamp, long ticks) = (DateTimeOffset.UtcNow, Stopwatch.GetTimestamp(), Environment.TickCount64);
        await WaitsOfAnHour[wait]();
        Assert.InRange(start, World.Epoch, World.Epoch.AddMicroseconds(15));
        Assert.Equal(start + Hour, DateTimeOffset.UtcNow);
        Assert.Equal((Hour, Hour), (Stopwatch.GetElapsedTime(timestamp), TimeSpan.FromMilliseconds(Environment.TickCount64 - ticks)));
    });

    [Theory]
    [MemberData(nameof(Uses))]
    public void Work_of_the_thread_pool_runs_once_in_the_run(string use)
    {
        List<string> machines = [];

        Runs.Passing(_ => UsesOfThePool[use](() => machines.Add(Environment.MachineName)));

        Assert.Equal(["server"], machines);
    }

    [Fact]
    public void Code_that_polls_the_clock_ends() => Runs.Passing(static async _ =>
    {
        DateTime end = DateTime.UtcNow.AddMicroseconds(1500);
        while (DateTime.UtcNow is var now && now < end)
        {
            // A delay of less than a millisecond has completed at once.
            await Task.Delay(end - now);
        }
    });

    [Fact]
    public void A_step_that_never_ends_fails_with_its_line()
    {
        static async Task SpinAsync(World world, Runtime.IPlatform harness)
        {
            while (true)
            {
                await Task.CompletedTask;
            }
        }

        Violation? violation = new World(new WorldOptions { StepTimeMax = TimeSpan.FromSeconds(2) }).Run(SpinAsync).Violation;

        Assert.Equal("liveness.endless-step", violation?.Name);
        Assert.Matches(@"that waits: InterceptedCallTests\.cs:\d+", violation!.Message);
    }

    [Fact]
    public void The_seed_decides_all_random_numbers()
    {
        static List<string> NumbersOf(ulong seed)
        {
            List<string> numbers = [];
            Runs.Passing(
                _ =>
                {
                    byte[] bytes = new byte[20];
                    StaticRandom.NextBytes(bytes);
                    numbers = [$"{Random.Shared.Next()}", $"{new Random().NextDouble()}"]; // Unseeded: the run must seed them.
                    numbers.AddRange($"{Guid.NewGuid()}", Convert.ToHexString(bytes), RandomNumberGenerator.GetHexString(20));
                    return Task.CompletedTask;
                },
                seed);
            return numbers;
        }

        Assert.Equal(NumbersOf(1), NumbersOf(1));
        Assert.Empty(NumbersOf(1).Intersect(NumbersOf(2)));
    }

    // The addresses of the two methods would differ in the next process.
    [Fact]
    public void The_hash_code_of_a_delegate_contains_no_address() =>
        Assert.Equal(new Func<Guid>(Guid.NewGuid).GetHashCode(), new Func<Guid>(Guid.CreateVersion7).GetHashCode());

    [Theory]
    [InlineData(false, TaskCreationOptions.None, true)]
    [InlineData(true, TaskCreationOptions.None, true)]
    [InlineData(false, TaskCreationOptions.RunContinuationsAsynchronously, false)]
    public void A_waiter_runs_inside_SetResult_as_on_a_server(bool keepsContext, TaskCreationOptions options, bool isInline) =>
        Runs.Passing(async _ =>
        {
            var signal = new TaskCompletionSource(options);
            async Task<string> WaitAsync()
            {
                await signal.Task.ConfigureAwait(keepsContext);
                return Environment.StackTrace;
            }

            Task<string> waiter = WaitAsync();
            using var timer = new Timer(_ => signal.SetResult(), null, 1, Timeout.Infinite);
            Assert.Equal(isInline, (await waiter).Contains("Task.RunContinuations", StringComparison.Ordinal));
        });

    // ReadAtLeastAsync is a method of .NET that awaits the read.
    [Fact]
    public void A_method_of_DotNet_also_runs_inside_SetResult() => Runs.Passing(static async _ =>
    {
        var read = new TaskCompletionSource<int>();
        await using var stream = new PendingStream(read.Task);
        using var timer = new Timer(_ => Complete(), null, 1, Timeout.Infinite);
        await stream.ReadAtLeastAsync(new byte[1], 1).ConfigureAwait(false);
        Assert.Contains(nameof(Complete), Environment.StackTrace, StringComparison.Ordinal);

        [MethodImpl(MethodImplOptions.NoInlining | MethodImplOptions.NoOptimization)]
        void Complete() => read.SetResult(1);
    });

    [Fact]
    public void The_code_of_a_crashed_process_is_not_resumed()
    {
        var signal = new TaskCompletionSource();
        var channel = Channel.CreateUnbounded<int>();
        int resumed = 0;
        async Task CountAsync(Func<ValueTask> wait)
        {
            await wait().ConfigureAwait(false);
            resumed++;
        }

        RunResult result = new World(new WorldOptions()).Run(async (world, _) =>
        {
            Machine machine = world.AddMachine("server", new MachineOptions());
            machine.Boot((_, stop) => Task.WhenAll(
                CountAsync(() => new(signal.Task)), CountAsync(async () => await channel.Reader.ReadAsync(stop).ConfigureAwait(false))));
            await Task.Delay(1);
            machine.Crash();
            signal.SetResult();
            channel.Writer.TryWrite(1);
            await Task.Delay(1);
        });

        Assert.Equal((null, 0), (result.Violation, resumed));
    }

    [Fact]
    public void A_timer_that_calls_the_user_must_not_outlive_the_program()
    {
        Assert.Equal("leak.outlived-stop", Runs.Failing(static _ => Task.FromResult(new Timer(static _ => { }, null, 5, 5))).Name);
        Assert.Equal("leak.outlived-stop", Runs.Failing(static _ => Task.FromResult(new System.Timers.Timer(5) { Enabled = true })).Name);
        Assert.Equal(
            "leak.outlived-stop",
            Runs.Failing(static _ => Task.FromResult(new CancellationTokenSource(Hour).Token.Register(() => { }))).Name);
        Runs.Passing(static _ => Task.FromResult(new CancellationTokenSource(Hour)));
    }

    [Fact]
    public void A_failed_task_that_nothing_awaits_is_found() => Assert.Equal(
        "unhandled.FormatException",
        Runs.Failing(static _ => Task.FromResult(Task.FromException(new FormatException()).IsFaulted)).Name);

    [Fact]
    public async Task An_ordinary_method_that_a_run_wakes_stays_outside_it()
    {
        var signal = new TaskCompletionSource();
        async Task<bool> IsOnThePoolAsync()
        {
            await signal.Task.ConfigureAwait(false);
            return Thread.CurrentThread.IsThreadPoolThread && DateTimeOffset.UtcNow > World.Epoch.AddDays(1);
        }

        Task<bool> ordinary = IsOnThePoolAsync();
        Runs.Passing(_ => Task.FromResult(signal.TrySetResult()));

        Assert.True(await ordinary);
    }

    [Fact]
    public async Task Other_tests_keep_the_real_clock_and_the_real_thread_pool()
    {
        Runs.Passing(static _ => Task.Delay(Hour));

        Assert.True(DateTimeOffset.UtcNow > World.Epoch.AddDays(1));
        Assert.True(await Task.Run(static () => Thread.CurrentThread.IsThreadPoolThread));
    }

    private sealed class PendingStream(Task<int> read) : MemoryStream
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) => new(read);
    }
}
