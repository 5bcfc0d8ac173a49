using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.ExceptionServices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

#pragma warning disable VSTHRD002 // The tested code blocks on tasks.

namespace SimGraph.Tests.Interception;

/// <summary>Which thread runs a task, and what it costs to let another one run.</summary>
public sealed class WorkerTests
{
    private const int Seeds = 60;

    [ThreadStatic]
    private static string? _tenant;

    [Fact]
    public void A_long_series_of_new_threads_takes_about_as_long_as_on_Linux() => Runs.Passing(static _ =>
    {
        int threads = 0;
        for (var watch = Stopwatch.StartNew(); watch.ElapsedMilliseconds < 10; threads++)
        {
            var thread = new Thread(static () => { });
            thread.Start();
            thread.Join();
        }

        // The first 10,000 steps take no time.
        Assert.InRange(threads, 5100, 5500);
        return Task.CompletedTask;
    });

    [Fact]
    public void Work_that_would_be_posted_to_a_context_goes_to_the_pool_with_its_async_locals() => Runs.Passing(static async _ =>
    {
        var tenant = new AsyncLocal<string> { Value = "shop" };
        (TaskCompletionSource<string> ofProgress, TaskCompletionSource<string> ofYield) = (new(), new());
        ((IProgress<int>)new Progress<int>(_ => ofProgress.SetResult(tenant.Value))).Report(1);
        Task.Yield().GetAwaiter().OnCompleted(() => ofYield.SetResult(tenant.Value));
        Assert.Equal(["shop", "shop"], await Task.WhenAll(ofProgress.Task, ofYield.Task));
        Assert.Throws<InvalidOperationException>(TaskScheduler.FromCurrentSynchronizationContext);
    });

    [Fact]
    public void A_program_begins_on_a_main_thread_which_runs_no_task_of_the_pool() => Runs.Passing(static async _ =>
    {
        Thread main = Thread.CurrentThread;
        Assert.Equal((false, false, null), (main.IsThreadPoolThread, main.IsBackground, main.Name));
        Assert.NotSame(main, Task.Run(static () => Thread.CurrentThread).Result);
        await Task.Yield();
        Assert.True(Thread.CurrentThread.IsThreadPoolThread);
    });

    [Fact]
    public void A_callback_that_asks_for_the_context_runs_inside_Cancel() => Runs.Passing(static _ =>
    {
        using var source = new CancellationTokenSource();
        bool isCalled = false;
        source.Token.Register(() => isCalled = true, useSynchronizationContext: true);
        source.Cancel();
        Assert.True(isCalled);
        return Task.CompletedTask;
    });

    [Fact]
    public void A_long_running_task_has_a_thread_of_its_own() => Runs.Passing(static async _ =>
    {
        using var uses = new ThreadLocal<int>();
        object gate = new();
        Task<(int, bool, bool)> StartAsync() => Task.Factory.StartNew(
            () => (++uses.Value, Thread.CurrentThread.IsThreadPoolThread, Monitor.TryEnter(gate, 100)), TaskCreationOptions.LongRunning);
        Task<(int, bool, bool)>[] tasks;
        lock (gate)
        {
            Task.WaitAll(tasks = [StartAsync(), StartAsync()]);
        }

        Assert.All(await Task.WhenAll(tasks), static result => Assert.Equal((1, false, false), result));
    });

    [Fact]
    public void A_program_may_end_on_the_thread_of_a_long_running_task() =>
        Runs.Passing(static async _ => await Task.Factory.StartNew(static () => Thread.Sleep(10), TaskCreationOptions.LongRunning));

    [Fact]
    public void A_thread_of_the_program_never_runs_the_task_for_which_it_waits() => Runs.Passing(static _ =>
    {
        var thread = new Thread(static () => Assert.True(Task.Run(static () => Thread.CurrentThread.IsThreadPoolThread).Result));
        thread.Start();
        thread.Join();
        return Task.CompletedTask;
    });

    [Fact]
    public void A_worker_has_no_context_and_code_that_restores_none_keeps_its_task() => Runs.Passing(static async _ =>
    {
        Assert.Equal((null, true), await Task.Run(static () => (SynchronizationContext.Current, Thread.CurrentThread.IsThreadPoolThread)));
        (SynchronizationContext? before, SynchronizationContext own) = (SynchronizationContext.Current, new());
        SynchronizationContext.SetSynchronizationContext(own);
        Assert.Same(own, SynchronizationContext.Current);
        SynchronizationContext.SetSynchronizationContext(before);
        Assert.Null(SynchronizationContext.Current);
        Assert.IsType<SimulatedTask>(typeof(SynchronizationContext).GetProperty(nameof(SynchronizationContext.Current))!.GetValue(null));
    });

    [Fact]
    public void A_thread_local_value_is_lost_across_an_await_in_some_runs() => FailsInSomeRuns(stepsBefore: 0, static async () =>
    {
        using var tenant = new ThreadLocal<string> { Value = "a" };
        await Task.Delay(1);
        return tenant.Value == "a";
    });

    [Fact]
    public void A_thread_static_value_is_lost_even_late_in_a_run() => FailsInSomeRuns(stepsBefore: 100, static async () =>
    {
        _tenant = "a";
        await Task.Delay(1);
        return _tenant == "a";
    });

    [Fact]
    public void A_lock_is_lost_even_late_in_a_run() => FailsInSomeRuns(stepsBefore: 100, static async () =>
    {
        var gate = new Lock();
        gate.Enter();
        await Task.Delay(1);
        return gate.IsHeldByCurrentThread;
    });

    [Fact]
    public void A_lock_across_an_await_fails_with_the_one_change_of_threads_that_it_needs()
    {
        string report = Assert.Throws<SimulationFailedException>(static () => SimulationTest.Run(Runs.OnMachine(static async _ =>
        {
            object gate = new();
            await Task.Yield();
            Monitor.Enter(gate);
            await Task.Delay(1);
            Monitor.Exit(gate);
        }))).Message;

        Assert.Contains(nameof(SynchronizationLockException), report, StringComparison.Ordinal);
        Assert.Contains("so another thread of the pool continues", report, StringComparison.Ordinal);
        Assert.DoesNotContain("earlier preemption", report, StringComparison.Ordinal);
    }

    [Fact]
    public void The_maximum_of_the_pool_holds_back_the_work_of_its_process_only() => Runs.Passing(static async (world, _) =>
    {
        static async Task SleepAsync(int? workers, int seconds)
        {
            long start = Stopwatch.GetTimestamp();
            Assert.True(workers is null || ThreadPool.SetMaxThreads(workers.Value, 1));
            await Task.WhenAll(Enumerable.Range(0, 6).Select(static _ => Task.Run(static () => Thread.Sleep(1000))));
            Assert.Equal(seconds, (int)Stopwatch.GetElapsedTime(start).TotalSeconds);
        }

        await Task.WhenAll(
            world.AddMachine("limited", new()).Boot(static (_, _) => SleepAsync(workers: 2, seconds: 3)).Exited,
            world.AddMachine("free", new()).Boot(static (_, _) => SleepAsync(workers: null, seconds: 1)).Exited);
    });

    [Fact]
    public void A_run_does_not_rename_the_thread_of_its_test()
    {
        string? name = Thread.CurrentThread.Name;

        Runs.Passing(static _ => Task.Run(static () => Assert.Equal(Thread.CurrentThread.Name = "mine", Thread.CurrentThread.Name)));

        Assert.Equal(name, Thread.CurrentThread.Name);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_worker_that_polls_a_queue_lets_time_pass(int workers) => Assert.All(Enumerable.Range(1, 4), seed => Runs.Passing(
        async _ =>
        {
            var queue = new ConcurrentQueue<int>();
            using var stop = new CancellationTokenSource(10);
            await Task.WhenAll(Enumerable.Range(0, workers).Select(_ => Task.Run(() =>
            {
                for (int round = 0; !stop.IsCancellationRequested; round++)
                {
                    Assert.False(queue.TryDequeue(out int _) || round > 1_000_000);
                }
            })));
        },
        (ulong)seed));

    [Theory]
    [InlineData(1, 50_000)]
    [InlineData(2, 1_500)]
    public void A_batch_that_yields_after_each_item_stays_fast(int workers, int items) => Runs.Passing(async _ =>
    {
        using var limit = new CancellationTokenSource(500);
        await Task.WhenAll(Enumerable.Range(0, workers).Select(_ => Task.Run(() =>
        {
            for (int item = 0; item < items; item++)
            {
                limit.Token.ThrowIfCancellationRequested();
                Thread.Yield();
            }
        })));
    });

    [Fact]
    public void A_loop_that_yields_until_a_distant_timer_takes_few_steps()
    {
        RunResult result = Runs.Passing(static _ =>
        {
            for (Task timer = Task.Delay(10_000); !timer.IsCompleted;)
            {
                Thread.Yield();
            }

            return Task.CompletedTask;
        });

        Assert.InRange(result.Steps, 0, 1000);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_thread_with_a_context_of_its_own_does_not_run_the_continuations_of_other_code(bool isPlain) => Runs.Passing(async _ =>
    {
        var signal = new TaskCompletionSource();
        var thread = new Thread(() =>
        {
            SynchronizationContext.SetSynchronizationContext(new OwnContext());
            Thread.Sleep(1);
            signal.SetResult();
        });
        thread.Start();
        await signal.Task.ConfigureAwait(isPlain);
        Assert.NotSame(thread, Thread.CurrentThread);
        thread.Join();
    });

    [Fact]
    public void A_work_item_whose_exception_is_handled_frees_its_worker() => Runs.Passing(static async _ =>
    {
        Assert.True(ThreadPool.SetMinThreads(1, 1) && ThreadPool.SetMaxThreads(1, 1));
        ExceptionHandling.SetUnhandledExceptionHandler(static _ => true);
        ThreadPool.QueueUserWorkItem(static _ => throw new InvalidOperationException());
        await Task.Delay(1);
        await Task.Run(static () => { });
    });

    [Fact]
    public void A_parallel_loop_may_wait_for_its_source() => Runs.Passing(static _ =>
    {
        static int Fetch(int item)
        {
            Thread.Sleep(400);
            return item;
        }

        int sum = 0;
        Parallel.ForEach(Enumerable.Range(1, 3).Select(Fetch), item => Interlocked.Add(ref sum, item));
        Assert.Equal((6, 202), (sum, ThreadPool.ThreadCount));
        return Task.CompletedTask;
    });

    [Fact]
    public void What_a_process_does_to_a_worker_reaches_no_other_process() => Runs.Passing(static async (world, _) =>
    {
        static async Task ChangeAsync()
        {
            await Task.Yield();
            Thread self = Thread.CurrentThread;
            Assert.Equal((".NET TP Worker", ThreadPriority.Normal), (self.Name, self.Priority));
            Thread.Sleep(0);
            (self.Name, self.Priority) = ("mine", ThreadPriority.Lowest);
            Assert.Equal(("mine", ThreadPriority.Lowest), (self.Name, self.Priority));
            self.Interrupt();
            Assert.Throws<ThreadInterruptedException>(static () => Thread.Sleep(0));
            self.Interrupt();
        }

        for (int machine = 0; machine < 4; machine++)
        {
            await world.AddMachine($"server{machine}", new()).Boot(static (_, _) => ChangeAsync()).Exited;
        }
    });

    [Fact]
    public void The_hash_code_of_a_thread_is_its_ID_in_the_run() => Runs.Passing(static _ => Task.Factory.StartNew(
        static () => Assert.Equal(Environment.CurrentManagedThreadId, Thread.CurrentThread.GetHashCode()),
        TaskCreationOptions.LongRunning));

    private static void FailsInSomeRuns(int stepsBefore, Func<Task<bool>> keepsItsThread)
    {
        int failures = 0;
        for (ulong seed = 1; seed <= Seeds; seed++)
        {
            Runs.Passing(
                async _ =>
                {
                    for (int step = 0; step < stepsBefore; step++)
                    {
                        await Task.Yield();
                    }

                    bool isKept = await keepsItsThread();
                    failures += isKept ? 0 : 1;
                },
                seed);
        }

        Assert.InRange(failures, 1, Seeds / 2);
    }

    private sealed class OwnContext : SynchronizationContext;
}
