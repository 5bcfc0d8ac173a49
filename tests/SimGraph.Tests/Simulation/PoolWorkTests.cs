using System.Threading.Channels;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>Everyday code that goes through the thread pool runs as steps of its own process.</summary>
public sealed class PoolWorkTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    public static TheoryData<string> Waits =>
        ["ConfigureAwait", "WhenAny", "WaitAsync", "semaphore", "ReadAllAsync", "AsTask", "AsTask in WhenAny", "Task.Run"];

    [Theory]
    [MemberData(nameof(Waits))]
    public void A_wait_resumes_in_its_own_process_and_repeats(string wait)
    {
        for (ulong seed = 1; seed <= 5; seed++)
        {
            (RunResult result, string? resumedOn) = Wake(seed, wait, static _ => { });

            Assert.Null(result.Violation);
            Assert.Equal("m", resumedOn);
            Assert.Equal(result.Hash, Wake(seed, wait, static _ => { }).Result.Hash);
        }
    }

    [Theory]
    [MemberData(nameof(Waits))]
    public void A_wait_does_not_resume_in_a_crashed_or_paused_process(string wait)
    {
        Assert.All(
            [Wake(1, wait, static machine => machine.Crash()), Wake(1, wait, static machine => machine.Pause())],
            static run => Assert.Equal((null, null), (run.Result.Violation, run.ResumedOn)));
    }

    [Fact]
    public void The_seed_decides_the_order_of_Task_Run()
    {
        HashSet<string> orders = [];
        for (ulong seed = 1; seed <= 20; seed++)
        {
            string order = string.Empty;
            Assert.Null(Worlds.Run(seed, (_, _) => Task.WhenAll(Task.Run(() => order += "a"), Task.Run(() => order += "b"))).Violation);
            orders.Add(order);
        }

        Assert.Equal(["ab", "ba"], orders.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Work_that_is_cancelled_before_it_begins_is_no_escape() => Assert.Null(Worlds.Run(1, static async (_, _) =>
    {
        using var source = new CancellationTokenSource();
        var work = Task.Run(static () => { }, source.Token);
        source.Cancel();
        await Assert.ThrowsAsync<TaskCanceledException>(() => work);
    }).Violation);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_stop_cancels_the_reader_of_a_channel(bool readsAll) => Assert.Null(Worlds.Run(1, async (world, harness) =>
    {
        ChannelReader<int> reader = Channel.CreateBounded<int>(1).Reader;
        Machine machine = world.AddMachine("m", new MachineOptions());
        machine.Boot(async (_, stop) => await (readsAll ? reader.ReadAllAsync(stop).SumAsync(stop) : reader.ReadAsync(stop)));
        await harness.Clock.DelayAsync(Second, CancellationToken.None);
        await machine.StopAsync(Second);
    }).Violation);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_task_of_a_read_completes_before_it_is_awaited(bool isCancelled) => Assert.Null(Worlds.Run(1, async (_, platform) =>
    {
        var channel = Channel.CreateBounded<int>(1);
        using var source = new CancellationTokenSource();
        List<Task> reads = [channel.Reader.ReadAsync(source.Token).AsTask()];
        await platform.Clock.DelayAsync(Second, CancellationToken.None);
        (isCancelled ? source.Cancel : (Action)(() => channel.Writer.TryWrite(1)))();
        await platform.Clock.DelayAsync(Second, CancellationToken.None);
        Assert.Equal(isCancelled ? TaskStatus.Canceled : TaskStatus.RanToCompletion, reads[0].Status);
    }).Violation);

    [Fact]
    public void Work_of_Task_Run_may_outlive_the_task_that_starts_it() => Assert.Null(Worlds.Run(1, static async (_, platform) =>
    {
        Task work = Task.CompletedTask;
        await using var scope = new TaskScope(platform.Tasks, "test");
        await scope.Run("start", _ => Task.FromResult(work = Task.Run(WorkAsync, CancellationToken.None))).Completion;
        await work;

        async Task WorkAsync() => await platform.Clock.DelayAsync(Second, CancellationToken.None);
    }).Violation);

    [Fact]
    public void No_finalizer_resumes_a_crashed_process() => Assert.Null(Worlds.Run(1, static async (world, harness) =>
    {
        Machine machine = world.AddMachine("m", new MachineOptions());
        machine.Boot(static async (platform, stop) =>
        {
            using var timer = new PeriodicTimer(9 * Second, platform.Clock);
            await timer.WaitForNextTickAsync(CancellationToken.None).ConfigureAwait(false);
        });
        await harness.Clock.DelayAsync(Second, CancellationToken.None);
        machine.Crash();
        await harness.Clock.DelayAsync(Second, CancellationToken.None);
        GC.Collect();
        GC.WaitForPendingFinalizers();
    }).Violation);

    [Fact]
    public void Without_tracking_the_thread_pool_is_an_escape()
    {
        RunResult result = new World(new WorldOptions { TracksTasks = false }).Run(static (_, _) => Task.Run(static () => { }));

        Assert.Equal("nondeterminism.escape", result.Violation?.Name);
    }

    /// <summary>Lets the harness wake a wait of a machine, after it has disturbed the machine.</summary>
    private static (RunResult Result, string? ResumedOn) Wake(ulong seed, string wait, Action<Machine> disturb)
    {
        string? resumedOn = null;
        RunResult result = Worlds.Run(seed, async (world, harness) =>
        {
            var source = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            var channel = Channel.CreateBounded<int>(1);
            using var semaphore = new SemaphoreSlim(0);
            Machine machine = world.AddMachine("m", new MachineOptions());
            machine.Boot(WaitAsync);
            await harness.Clock.DelayAsync(Second, CancellationToken.None);
            disturb(machine);
            source.SetResult();
            channel.Writer.Complete();
            semaphore.Release();
            await harness.Clock.DelayAsync(Second, CancellationToken.None);

            async Task WaitAsync(IPlatform platform, CancellationToken stop)
            {
                await (wait switch
                {
                    "WhenAny" => Task.WhenAny(source.Task, new TaskCompletionSource().Task),
                    "WaitAsync" => source.Task.WaitAsync(stop),
                    "semaphore" => semaphore.WaitAsync(stop),
                    "ReadAllAsync" => channel.Reader.ReadAllAsync(stop).ToListAsync(stop).AsTask(),
                    "AsTask" => channel.Reader.WaitToReadAsync(stop).AsTask(),
                    "AsTask in WhenAny" => Task.WhenAny(channel.Reader.WaitToReadAsync(stop).AsTask(), new TaskCompletionSource().Task),
                    "Task.Run" => Task.Run(() => source.Task, stop),
                    _ => source.Task,
                }).ConfigureAwait(false);
                resumedOn = world.Scheduler.Current?.Incarnation.Machine.Name;
            }
        });
        return (result, resumedOn);
    }
}
