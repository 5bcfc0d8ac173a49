using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Coyote.Runtime;
using Microsoft.Coyote.Specifications;
using SimGraph.Coyote;
using Xunit;
using Monitor = System.Threading.Monitor;
using SpecificationMonitor = Microsoft.Coyote.Specifications.Monitor;

#pragma warning disable VSTHRD002, xUnit1031, xUnit1051 // Blocking calls are the subject.

namespace SimGraph.Tests.CoyotePackage;

/// <summary>The locks, events, threads and loops of .NET behave in a schedule as they do outside of one.</summary>
public sealed class BlockingTests
{
    private const int Limit = 5000;

    private static readonly SemaphoreSlim Shared = new(1);

    public static TheoryData<string> LimitedWaits =>
    [
        "Monitor.Wait", "Monitor.TryEnter", "Lock", "Task.Wait", "Task.WaitAll", "Task.WaitAny", "WaitOne", "WaitAny", "WaitAll",
        "ManualResetEventSlim", "SemaphoreSlim", "Semaphore", "CountdownEvent", "Barrier", "BlockingCollection", "SpinUntil", "Join",
        "token",
    ];

    public static TheoryData<string> Locks =>
        ["TryEnter", "Lock.TryEnter", "SemaphoreSlim", "Semaphore", "Mutex", "AutoResetEvent", "ReaderWriterLockSlim", "SpinLock"];

    public static TheoryData<string> Starters => ["For", "ForEach", "ForEachAsync", "Invoke", "query", "pool", "thread", "continuation"];

    [Theory]
    [MemberData(nameof(LimitedWaits))]
    public void A_wait_ends_at_its_limit(string wait) => Holds(() =>
    {
        (object monitor, Lock gate) = (new(), new());
        using ManualResetEvent isHeld = new(false), mayEnd = new(false);
        var holder = new Thread(() =>
        {
            lock (monitor)
            {
                using Lock.Scope held = gate.EnterScope();
                WaitHandle.SignalAndWait(isHeld, mayEnd);
            }
        });
        holder.Start();
        isHeld.WaitOne();
        var watch = Stopwatch.StartNew();
        Assert.False(WaitInVain(wait, monitor, gate, mayEnd, holder));
        Assert.InRange(watch.ElapsedMilliseconds, Limit, Limit * 1.2);
        mayEnd.Set();
        holder.Join();
        Assert.False(holder.IsAlive);
    });

    [Theory]
    [MemberData(nameof(Locks))]
    public void A_lock_excludes_other_threads_while_it_is_held(string kind)
    {
        static void Count(string kind, bool isHeld)
        {
            int count = 0;
            Action<Action> locked = LockOf(kind);
            void Add()
            {
                locked(() => _ = isHeld ? count++ : 0);
                _ = isHeld ? 0 : count++;
            }

            Task.WaitAll(Task.Run(Add), Task.Run(Add), Task.Run(Add));
            Assert.Equal(3, count);
        }

        Holds(() => Count(kind, isHeld: true));
        Assert.Contains("Expected: 3", FailureOf(() => Count(kind, isHeld: false)), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Starters))]
    public void Work_races_however_it_is_started(string starter)
    {
        static void Count(string starter, bool isAtomic)
        {
            int count = 0;
            RunTwice(starter, () => _ = isAtomic ? Interlocked.Increment(ref count) : count++);
            Assert.Equal(2, count);
        }

        Holds(() => Count(starter, isAtomic: true));
        Assert.Contains("Expected: 2", FailureOf(() => Count(starter, isAtomic: false)), StringComparison.Ordinal);
    }

    [Fact]
    public void An_attempt_to_lock_can_fail() => Assert.Contains("Assert.True", FailureOf(static () =>
    {
        object gate = new();
        Assert.False(Monitor.IsEntered(gate));
        Parallel.For(0, 2, _ =>
        {
            // Nothing that happens under the lock is a step.
            object own = gate;
            bool isTaken = Monitor.TryEnter(own);
            if (isTaken)
            {
                Monitor.Exit(own);
            }

            Assert.True(isTaken);
        });
    }), StringComparison.Ordinal);

    [Fact]
    public void A_timer_signals_the_end_of_its_last_callback() => Holds(static () =>
    {
        using ManualResetEvent isRunning = new(false), hasEnded = new(false);
        var timer = new Timer(_ => Thread.Sleep(isRunning.Set() ? Limit : 0), null, 0, Timeout.Infinite);
        isRunning.WaitOne();
        timer.Dispose(hasEnded);
        hasEnded.WaitOne();
    });

    [Fact]
    public void A_thread_that_ends_abandons_its_mutex() => Holds(static () =>
    {
        using var mutex = new Mutex();
        var owner = new Thread(() => Thread.Sleep(mutex.WaitOne() ? 2 * Limit : 0));
        owner.Start();
        Thread.Sleep(Limit);
        Assert.Throws<AbandonedMutexException>(() => mutex.WaitOne());
        mutex.ReleaseMutex();
    });

    [Fact]
    public void Only_work_items_run_on_the_pool() => Holds(static () =>
    {
        static bool IsOfPool() => Thread.CurrentThread.IsThreadPoolThread;
        Assert.True(Task.Run(IsOfPool).Result);
        Assert.False(Task.Factory.StartNew(IsOfPool, default, TaskCreationOptions.LongRunning, TaskScheduler.Default).Result);
        var thread = new Thread(static () => Assert.False(IsOfPool()));
        thread.Start();
        thread.Join();
    });

    [Fact]
    public void Threads_that_nothing_joins_must_not_deadlock()
    {
        static void Start(bool isInverted)
        {
            (object first, object second) = (new(), new());
            new Thread(() => Locked(first, () => Locked(second, static () => Thread.Sleep(2 * Limit)))).Start();
            new Thread(() => Locked(isInverted ? second : first, () => Locked(first, static () => { }))).Start();
            Thread.Sleep(Limit);
        }

        CoyoteTest.Run(static _ => Run(static () => Start(isInverted: false)), Failures.Few with { Accept = ["thread of *"] });
        Assert.Contains("Deadlock", FailureOf(static () => Start(isInverted: true)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_monitor_that_waits_is_named() => Assert.Contains("monitor cannot wait", FailureOf(static () =>
    {
        Specification.RegisterMonitor<Tally>();
        Specification.Monitor<Tally>(new Closed());
    }), StringComparison.Ordinal);

    [Fact]
    public void Each_signal_of_an_event_releases_one_waiter() => Holds(static () =>
    {
        using var signal = new AutoResetEvent(false);
        Task[] waiters = [Task.Run(() => signal.WaitOne()), Task.Run(() => signal.WaitOne())];
        Thread.Sleep(Limit);
        signal.Set();
        signal.Set();
        Task.WaitAll(waiters);
        Assert.False(signal.WaitOne(0));
    });

    [Fact]
    public void A_pulse_before_the_wait_is_lost() => Assert.Contains("Deadlock", FailureOf(static () =>
    {
        object gate = new();
        Task waker = Task.Run(() => Locked(gate, () => Monitor.Pulse(gate)));
        Locked(gate, () => Monitor.Wait(gate));
        waker.Wait();
    }), StringComparison.Ordinal);

    [Fact]
    public void A_lock_inside_of_a_library_is_controlled() => Holds(static () =>
    {
        (object? gate, string? value, int made) = (null, null, 0);
        Parallel.For(0, 2, _ => LazyInitializer.EnsureInitialized(ref value, ref gate, () => $"{made++}"));
        Assert.Equal(1, made);
    });

    [Theory]
    [InlineData(0)]
    [InlineData(Limit)]
    public void A_thread_spins_until_a_flag_is_set(int delay) => Holds(() =>
    {
        bool isReady = false;
        Task setter = Task.Delay(delay).ContinueWith(_ => isReady = true, TaskScheduler.Default);
        SpinWait.SpinUntil(() => isReady);
        Operation.PauseUntil(() => isReady);
        setter.Wait();
    });

    [Fact]
    public void A_failed_test_leaves_no_lock_to_the_next()
    {
        string report = FailureOf(static () => Locked(Shared, () => Task.WaitAll(Shared.WaitAsync(), Shared.WaitAsync())));
        Assert.Contains("Deadlock", report, StringComparison.Ordinal);
        Holds(static () => Parallel.For(0, 2, _ =>
        {
            Shared.Wait();
            Locked(Shared, () => Shared.Release());
        }));
    }

    [Fact]
    public void Monitors_and_suppressed_sections_are_atomic() => Holds(static () =>
    {
        Specification.RegisterMonitor<Tally>();
        int count = 0;
        Parallel.For(0, 2, _ =>
        {
            Specification.Monitor<Tally>(new Sold());
            SchedulingPoint.Suppress();
            count++;
            SchedulingPoint.Resume();
        });
        Assert.Equal(2, count);
    });

    [Fact]
    public void A_static_constructor_that_throws_hides_no_race() => Assert.Contains("Expected: 2", FailureOf(static () =>
    {
        Assert.Throws<TypeInitializationException>(Broken.Use);
        int count = 0;
        RunTwice("For", () => count++);
        Assert.Equal(2, count);
    }), StringComparison.Ordinal);

    private static void Holds(Action scenario) => CoyoteTest.Run(_ => Run(scenario), Failures.Few with { StepLimit = 4000 });

    private static string FailureOf(Action scenario) => Failures.Of(_ => Run(scenario), schedules: 500);

    private static Task Run(Action scenario)
    {
        scenario();
        return Task.CompletedTask;
    }

    private static void Locked(object gate, Action action)
    {
        lock (gate)
        {
            action();
        }
    }

    private static bool WaitInVain(string wait, object held, Lock gate, WaitHandle handle, Thread thread)
    {
        Task never = new TaskCompletionSource().Task;
        object own = new();
        lock (own)
        {
            return wait switch
            {
                "Monitor.Wait" => Monitor.Wait(own, Limit),
                "Monitor.TryEnter" => Monitor.TryEnter(held, Limit),
                "Lock" => gate.TryEnter(Limit),
                "Task.Wait" => never.Wait(Limit),
                "Task.WaitAll" => Task.WaitAll([never], Limit),
                "Task.WaitAny" => Task.WaitAny([never], Limit) == 0,
                "WaitOne" => handle.WaitOne(Limit),
                "WaitAny" => WaitHandle.WaitAny([handle], Limit) == 0,
                "WaitAll" => WaitHandle.WaitAll([handle, new ManualResetEvent(true)], Limit),
                "ManualResetEventSlim" => new ManualResetEventSlim().Wait(Limit),
                "SemaphoreSlim" => new SemaphoreSlim(0).Wait(Limit),
                "Semaphore" => new Semaphore(0, 1).WaitOne(Limit),
                "CountdownEvent" => new CountdownEvent(1).Wait(Limit),
                "Barrier" => new Barrier(2).SignalAndWait(Limit),
                "BlockingCollection" => new BlockingCollection<int>().TryTake(out _, Limit),
                "SpinUntil" => SpinWait.SpinUntil(() => never.IsCompleted, Limit),
                "Join" => thread.Join(Limit),
                _ => !new CancellationTokenSource(Limit).Token.WaitHandle.WaitOne(),
            };
        }
    }

    private static Action<Action> LockOf(string kind)
    {
        static Action<Action> Pair(Action enter, Action exit) => action => (enter + action + exit)();
        (object monitor, Lock gate, SemaphoreSlim slim, Semaphore places) = (new(), new(), new(1), new(1, 1));
        (Mutex mutex, AutoResetEvent turn, ReaderWriterLockSlim table, SpinLock spin) = (new(), new(true), new(), new(false));
        return kind switch
        {
            "TryEnter" => Pair(() => SpinWait.SpinUntil(() => Monitor.TryEnter(monitor)), () => Monitor.Exit(monitor)),
            "Lock.TryEnter" => Pair(() => Assert.True(gate.TryEnter(Limit)), gate.Exit),
            "SemaphoreSlim" => Pair(slim.Wait, () => slim.Release()),
            "Semaphore" => Pair(() => places.WaitOne(), () => places.Release()),
            "Mutex" => Pair(() => mutex.WaitOne(), mutex.ReleaseMutex),
            "AutoResetEvent" => Pair(() => turn.WaitOne(), () => turn.Set()),
            "ReaderWriterLockSlim" => Pair(table.EnterWriteLock, table.ExitWriteLock),
            _ => Pair(
                () =>
                {
                    bool isTaken = false;
                    spin.Enter(ref isTaken);
                },
                () => spin.Exit()),
        };
    }

    private static void RunTwice(string starter, Action work)
    {
        int[] two = [1, 2];
        using var left = new CountdownEvent(2);
        void Work()
        {
            work();
            left.Signal();
        }

        switch (starter)
        {
            case "For": Parallel.For(0, 2, _ => Work()); break;
            case "ForEach": Parallel.ForEach(two, new ParallelOptions { MaxDegreeOfParallelism = 2 }, _ => Work()); break;
            case "ForEachAsync": Parallel.ForEachAsync(two, (_, _) => new ValueTask(Run(Work))).Wait(); break;
            case "Invoke": Parallel.Invoke(Work, Work); break;
            case "query": two.AsParallel().ForAll(_ => Work()); break;
            case "pool": Array.ForEach(two, _ => ThreadPool.QueueUserWorkItem(_ => Work())); break;
            case "thread": Array.ForEach(two, _ => new Thread(Work) { Name = "worker" }.Start()); break;
            default: Array.ForEach(two, one => _ = Task.CompletedTask.ContinueWith(_ => Work(), TaskScheduler.Default)); break;
        }

        left.Wait();
    }

    private static class Broken
    {
        static Broken() => _ = new List<int>()[0];

        internal static void Use()
        {
        }
    }

    private sealed class Sold : SpecificationMonitor.Event;

    private sealed class Closed : SpecificationMonitor.Event;

    private sealed class Tally : SpecificationMonitor
    {
        private int _sales;

        private void Count() => Assert(++_sales <= 2);

        private void Pause() => Task.Delay(1 + _sales).Wait();

        [Start]
        [OnEventDoAction(typeof(Closed), nameof(Pause))]
        [OnEventDoAction(typeof(Sold), nameof(Count))]
        private sealed class Open : State;
    }
}
