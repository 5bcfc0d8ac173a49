using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

public sealed class ThreadTests
{
    [Fact]
    public void A_sleep_passes_in_virtual_time() => Runs.Passing(static _ =>
    {
        DateTime start = DateTime.UtcNow;
        Start(static () => Thread.Sleep(TimeSpan.FromMinutes(1))).Join();
        Assert.Equal(60, (int)(DateTime.UtcNow - start).TotalSeconds);
        return Task.CompletedTask;
    });

    [Fact]
    public void A_loop_that_polls_under_a_lock_lets_others_run() => Runs.Passing(static async _ =>
    {
        var mail = System.Threading.Channels.Channel.CreateBounded<int>(1);
        Task<int> reader = Task.Run(() =>
        {
            while (mail.Reader.Count == 0)
            {
            }

            return mail.Reader.Count;
        });
        await Task.Delay(1);
        await mail.Writer.WriteAsync(7);
        Assert.Equal(1, await reader);
    });

    [Fact]
    public void A_loop_that_polls_under_several_locks_lets_others_run() => Runs.Passing(static _ =>
    {
        (Lock gate, object monitor, bool isDone, bool hasSeen) = (new(), new(), false, false);
        Start(() =>
        {
            Thread.Sleep(1);
            isDone = true;
        });
        for (int round = 0; round < 1_000_000 && !hasSeen; round++)
        {
            lock (gate)
            {
                hasSeen = isDone;
            }

            Monitor.Enter(monitor);
            Monitor.Exit(monitor);
        }

        Assert.True(hasSeen);
        return Task.CompletedTask;
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_loop_that_keeps_taking_a_lock_yields_it_to_a_thread_that_has_waited_for_100_ms(bool isMonitor) => Runs.Passing(_ =>
    {
        Assert.All(HostedPrograms.LockLoops.Measure(isMonitor), static milliseconds => Assert.InRange(milliseconds, 10, 140));
        return Task.CompletedTask;
    });

    [Fact]
    public void An_invariant_that_meets_a_held_lock_does_not_wait_for_it() => Runs.Passing(static (world, _) =>
    {
        var gate = new Lock();
        world.AddInvariant("locks", () =>
        {
            lock (gate)
            {
                return true;
            }
        });
        for (int round = 0; round < 2; round++)
        {
            lock (gate)
            {
                Thread.Sleep(200);
            }
        }

        return Task.CompletedTask;
    });

    [Fact]
    public void A_deadlock_names_the_line_of_each_thread()
    {
        Violation violation = Runs.Failing(static _ =>
        {
            (object left, object right) = (new(), new());
            Thread first = Start(() => LockBoth(left, right));
            Start(() => LockBoth(right, left));
            first.Join();
            return Task.CompletedTask;
        });

        Assert.Contains("deadlock", violation.Name, StringComparison.Ordinal);
        Assert.Matches(@"(?s)a lock at ThreadTests\.cs:\d+.*a lock at ThreadTests\.cs:\d+", violation.Message);
    }

    [Fact]
    public void A_thread_that_has_released_a_lock_is_in_no_cycle_with_its_waiter() => Runs.Passing(static _ =>
    {
        (object outer, object inner) = (new(), new());
        Thread other = Start(() =>
        {
            lock (inner)
            {
                Thread.Sleep(10);
            }

            lock (outer)
            {
            }
        });
        Thread.Sleep(1);
        lock (outer)
        {
            lock (inner)
            {
            }
        }

        other.Join();
        return Task.CompletedTask;
    });

    [Fact]
    public void Time_passes_in_a_loop_over_timers_that_are_due_at_once() => Runs.Passing(static async _ =>
    {
        DateTime end = DateTime.UtcNow.AddMicroseconds(500);
        for (int round = 0; DateTime.UtcNow < end; round++)
        {
            Assert.InRange(round, 0, 20_000);
            var fired = new TaskCompletionSource();
            await using var timer = new Timer(_ => fired.SetResult(), null, end - DateTime.UtcNow, Timeout.InfiniteTimeSpan);
            await fired.Task;
        }
    });

    [Fact]
    public void A_thread_that_outlives_a_stop_is_a_leak()
    {
        Violation? violation = Runs.Of(static async (world, _) =>
        {
            Machine machine = world.AddMachine("server", new MachineOptions());
            machine.Boot(static (_, stop) =>
            {
                Start(static () => Thread.Sleep(Timeout.Infinite));
                return Task.Delay(Timeout.Infinite, stop);
            });
            await Task.Delay(100);
            await machine.StopAsync(TimeSpan.FromSeconds(1));
        }).Violation;

        Assert.Equal("leak.outlived-stop", violation?.Name);
        Assert.Matches(@"sleep at ThreadTests\.cs:\d+", violation!.Message);
    }

    [Fact]
    public void A_crash_runs_no_finally_block_and_the_thread_ends_with_the_run()
    {
        (Thread? thread, bool hasCleanedUp) = (null, false);
        Runs.Passing(async (world, _) =>
        {
            Machine machine = world.AddMachine("server", new MachineOptions());
            machine.Boot((_, stop) =>
            {
                thread = Start(() =>
                {
                    using var cleanup = new Cleanup(() => hasCleanedUp = true);
                    while (true)
                    {
                        Assert.Null(Record.Exception(static () => Thread.Sleep(10)));
                    }
                });
                return Task.Delay(Timeout.Infinite, stop);
            });
            await Task.Delay(100);
            machine.Crash();
            await Task.Delay(100);
            Assert.False(hasCleanedUp);
        });

        Assert.False(thread!.IsAlive);
    }

    [Fact]
    public void The_seed_decides_the_order_of_threads()
    {
        static string OrderOf(ulong seed)
        {
            List<int> order = [];
            Runs.Passing(_ => Task.Run(() => Enumerable.Range(0, 4).Select(n => Start(() => order.Add(n))).ToList().ForEach(Join)), seed);
            return string.Concat(order);
        }

        static void Join(Thread thread) => thread.Join();
        ulong[] seeds = [1, 2, 3, 4, 5, 6, 7, 8];
        string[] orders = [.. seeds.Select(OrderOf)];

        Assert.Equal(orders, seeds.Select(OrderOf));
        Assert.True(orders.Distinct().Count() > 1);
    }

    private static void LockBoth(object first, object second)
    {
        lock (first)
        {
            Thread.Sleep(10);
            lock (second)
            {
                Thread.Sleep(10);
            }
        }
    }

    private static Thread Start(ThreadStart body)
    {
        var thread = new Thread(body);
        thread.Start();
        return thread;
    }

    private sealed class Cleanup(Action action) : IDisposable
    {
        public void Dispose() => action();
    }
}
