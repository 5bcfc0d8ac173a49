using System.Diagnostics;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel;
using Xunit;

#pragma warning disable CA2002, VSTHRD002 // The tested code locks types and strings, and blocks on tasks.

namespace SimGraph.Tests.Interception;

public sealed class LockTests
{
    private const string Literal = "a literal of the lock tests";

    public static TheoryData<string> RuntimeObjects => ["type", "type of .NET", "literal", "assembly"];

    [Fact]
    public void An_interrupt_ends_a_wait_for_a_lock_even_if_the_release_follows_at_once() => Runs.Passing(static _ =>
    {
        (object gate, Exception? failure) = (new(), null);
        var waiter = new Thread(() => failure = Record.Exception(() => Monitor.Enter(gate)));
        lock (gate)
        {
            waiter.Start();
            Thread.Sleep(50);
            waiter.Interrupt();
        }

        waiter.Join();
        Assert.IsType<ThreadInterruptedException>(failure);
        return Task.CompletedTask;
    });

    // Parallel runs share locks of .NET, such as that of its timers.
    [Fact]
    public void A_waiter_outside_the_run_does_not_shift_its_clock()
    {
        static int ReadingsAfterRelease(bool hasWaiter)
        {
            (Lock gate, int readings) = (new(), 0);
            var waiter = new Thread(() => gate.EnterScope().Dispose());
            gate.Enter();
            (hasWaiter ? waiter : null)?.Start();
            SpinWait.SpinUntil(() => !hasWaiter || waiter.ThreadState == System.Threading.ThreadState.WaitSleepJoin);
            Runs.Passing((_, _) =>
            {
                gate.Exit();
                for (DateTime start = DateTime.UtcNow; DateTime.UtcNow == start;)
                {
                    readings++;
                }

                return Task.CompletedTask;
            });
            (hasWaiter ? waiter : null)?.Join();
            return readings;
        }

        Assert.Equal(ReadingsAfterRelease(hasWaiter: false), ReadingsAfterRelease(hasWaiter: true));
    }

    [Fact]
    public void An_interrupt_that_follows_a_signal_is_for_the_next_wait() => Runs.Passing(static _ =>
    {
        using var signal = new AutoResetEvent(initialState: false);
        (bool isSignalled, Exception? failure) = (false, null);
        var waiter = new Thread(() => failure = Record.Exception(() => (isSignalled = signal.WaitOne()) && signal.WaitOne()));
        waiter.Start();
        Thread.Sleep(50);
        signal.Set();
        waiter.Interrupt();
        waiter.Join();
        Assert.Equal((true, typeof(ThreadInterruptedException)), (isSignalled, failure?.GetType()));
        return Task.CompletedTask;
    });

    [Fact]
    public void A_thread_can_be_interrupted_before_its_start() => Runs.Passing(static _ =>
    {
        var sleeper = new Thread(static () => Assert.Throws<ThreadInterruptedException>(static () => Thread.Sleep(1000)));
        sleeper.Interrupt();
        sleeper.Start();
        sleeper.Join();
        return Task.CompletedTask;
    });

    [Fact]
    public void The_lock_of_an_ended_thread_is_awaited_in_virtual_time() => Runs.Passing(static _ =>
    {
        (object gate, long start) = (new(), Stopwatch.GetTimestamp());
        var owner = new Thread(() => Monitor.Enter(gate));
        owner.Start();
        owner.Join();
        Assert.False(Monitor.TryEnter(gate, 300));
        Assert.Equal(300, (int)Stopwatch.GetElapsedTime(start).TotalMilliseconds);
        return Task.CompletedTask;
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_work_of_a_lock_grows_with_the_number_of_its_waiters_and_not_with_its_square(bool isMutex)
    {
        long StepsOf(int waiters) => Runs.Passing(_ =>
        {
            using var mutex = new Mutex();
            var gate = new Lock();
            Action enter = isMutex ? () => mutex.WaitOne() : gate.Enter, exit = isMutex ? mutex.ReleaseMutex : gate.Exit;
            Thread[] all = [.. Enumerable.Range(0, waiters).Select(_ => new Thread(() => Hold(enter, exit)))];
            Array.ForEach(all, static one => one.Start());
            Array.ForEach(all, static one => one.Join());
            return Task.CompletedTask;
        }).Steps;

        Assert.InRange(StepsOf(waiters: 60), 0, 4 * StepsOf(waiters: 20));
    }

    [Fact]
    public void A_crashed_or_paused_waiter_does_not_keep_a_shared_lock_from_the_next() => Runs.Passing(static async (world, _) =>
    {
        var gate = new Lock();
        Machine[] machines = [.. ((string[])["holder", "crashed", "paused", "last"]).Select(name => world.AddMachine(name, new()))];
        Task? last = null;
        foreach (Machine machine in machines)
        {
            last = machine.Boot((_, stop) => Task.Run(() => Hold(gate.Enter, gate.Exit), stop)).Exited;
            await Task.Delay(1);
        }

        machines[1].Crash();
        machines[2].Pause();
        machines[0].Crash();
        await last!.WaitAsync(TimeSpan.FromSeconds(1));
    });

    [Theory]
    [MemberData(nameof(RuntimeObjects))]
    public void Each_process_has_its_own_monitor_of_an_object_of_the_runtime(string kind)
    {
        object gate = kind switch
        {
            "type" => typeof(LockTests),
            "type of .NET" => typeof(string),
            "literal" => Literal,
            _ => typeof(LockTests).Assembly,
        };
        Task HoldAsync()
        {
            Hold(() => Assert.True(!Monitor.IsEntered(gate) && Monitor.TryEnter(gate)), () =>
            {
                Assert.False(Task.Factory.StartNew(() => Monitor.TryEnter(gate), TaskCreationOptions.LongRunning).Result);
                Monitor.Exit(gate);
            });
            return Task.CompletedTask;
        }

        // The real process stands for a run in parallel.
        lock (gate)
        {
            Runs.Passing((world, _) => OnTwoMachinesAsync(world, HoldAsync));
        }
    }

    [Fact]
    public void A_synchronized_method_takes_the_monitor_of_its_process() => Runs.Passing(static async (world, _) =>
    {
        await OnTwoMachinesAsync(world, static () => Task.Run(SleepSynchronized));
        Assert.InRange(world.Now.TotalMinutes, 1, 1.5);
    });

    [Fact]
    public void Each_machine_has_its_own_named_mutexes_and_a_crash_frees_them() => Runs.Passing(static async (world, _) =>
    {
        static Task OwnAsync()
        {
            Assert.False(Mutex.TryOpenExisting(@"Global\job", out Mutex? _));
            var options = new NamedWaitHandleOptions { CurrentSessionOnly = false };
            using var mutex = new Mutex(initiallyOwned: true, "job", options, out bool isNew);
            Mutex.OpenExisting(@"Global\job").Dispose();
            Assert.True(isNew);
            Hold(static () => { }, mutex.ReleaseMutex);
            return Task.CompletedTask;
        }

        Machine crashing = world.AddMachine("crashing", new());
        crashing.Boot(static (_, _) => OwnAsync());
        await Task.Delay(50);
        crashing.Crash();
        await Task.WhenAll(crashing.Boot(static (_, _) => OwnAsync()).Exited, OnTwoMachinesAsync(world, OwnAsync));
    });

    private static Task<ProcessExit[]> OnTwoMachinesAsync(World world, Func<Task> program) =>
        Task.WhenAll(((string[])["a", "b"]).Select(name => world.AddMachine(name, new()).Boot((_, _) => program()).Exited));

    [MethodImpl(MethodImplOptions.Synchronized)]
    private static void SleepSynchronized()
    {
        Assert.True(Monitor.IsEntered(typeof(LockTests)));
        Thread.Sleep(TimeSpan.FromMinutes(1));
    }

    private static void Hold(Action enter, Action exit)
    {
        enter();
        Thread.Sleep(100);
        exit();
    }
}
