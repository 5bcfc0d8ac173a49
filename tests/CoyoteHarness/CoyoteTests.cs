using Microsoft.Coyote.Random;
using Microsoft.Coyote.Runtime;
using SimGraph.Coyote.Engine;
using SimGraph.Coyote.Tests.Harness;
using SimGraph.Coyote.Tests.Refused;
using SimGraph.Simulation.Suites;
using Xunit;

namespace SimGraph.Coyote.Tests;

/// <summary>Tests of the Coyote runner itself: it must find planted bugs, replay them, and reject code that it cannot control.</summary>
public sealed class CoyoteTests
{
    [Fact]
    public void A_check_then_act_race_is_found_and_its_trace_replays()
    {
        CoyoteOutcome found = CoyoteRunner.Search("planted check then act", 200, CheckThenActAsync);
        Assert.Contains("two tasks took the same ticket", found.Bug, StringComparison.Ordinal);
        Assert.True(File.Exists(found.TraceFile));
        Assert.True(CoyoteTrace.TryParse(File.ReadAllText(found.TraceFile!), out CoyoteTrace? kept));
        Assert.Equal(found.Trace, kept.Trace);
        Assert.Equal(typeof(CoyoteTests).FullName + "." + nameof(A_check_then_act_race_is_found_and_its_trace_replays), kept.Test);
        for (int round = 0; round < 3; round++)
        {
            CoyoteOutcome replayed = CoyoteRunner.Replay(CheckThenActAsync, found.Trace!);
            Assert.Equal(1, replayed.Schedules);
            Assert.Contains("two tasks took the same ticket", replayed.Bug, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void The_same_seed_finds_the_same_schedule()
    {
        CoyoteOutcome first = CoyoteRunner.Search("planted check then act", 200, CheckThenActAsync);
        CoyoteOutcome second = CoyoteRunner.Search("planted check then act", 200, CheckThenActAsync);
        Assert.Equal(first.Schedules, second.Schedules);
        Assert.Equal(first.Trace, second.Trace);
    }

    [Fact]
    public void Renewed_engines_continue_the_seeds_and_sum_their_outcomes()
    {
        List<int> DrawsOf(int schedulesPerEngine, out CoyoteOutcome outcome)
        {
            var draws = new List<int>();
            outcome = CoyoteRunner.Search(
                "draws",
                10,
                async () =>
                {
                    draws.Add(Generator.Create().NextInteger(int.MaxValue));
                    await Task.Yield();
                },
                new CoyoteLimits { SchedulesPerEngine = schedulesPerEngine });
            return draws;
        }

        List<int> one = DrawsOf(100, out CoyoteOutcome byOne);
        List<int> several = DrawsOf(4, out CoyoteOutcome bySeveral);
        Assert.Equal(one, several);
        Assert.Equal(one.Count, one.Distinct().Count());
        Assert.Equal(one.Count, bySeveral.Schedules);
        Assert.Equal(byOne, bySeveral);
    }

    [Fact]
    public void A_bug_after_the_first_engine_is_found_and_its_trace_replays()
    {
        static async Task RareAsync()
        {
            await Task.Yield();
            Assert.True(Generator.Create().NextInteger(50) != 0, "one in fifty");
        }

        CoyoteOutcome found = CoyoteRunner.Search("planted rarity", 2000, RareAsync, new CoyoteLimits { SchedulesPerEngine = 4 });
        Assert.True(found.Schedules > 4, "the first engine found it: this test proves nothing");
        Assert.Contains("one in fifty", found.Bug, StringComparison.Ordinal);
        Assert.Contains("one in fifty", CoyoteRunner.Replay(RareAsync, found.Trace!).Bug, StringComparison.Ordinal);
    }

    [Fact]
    public void A_scope_that_loses_a_task_is_found()
    {
        CoyoteOutcome found = CoyoteRunner.Search("planted lost task", 300, LostTaskAsync);
        Assert.Contains("a task outlived the stop", found.Bug, StringComparison.Ordinal);
        Assert.Contains("a task outlived the stop", CoyoteRunner.Replay(LostTaskAsync, found.Trace!).Bug, StringComparison.Ordinal);
    }

    [Fact]
    public void A_lost_wakeup_is_found_as_a_deadlock()
    {
        CoyoteOutcome found = CoyoteRunner.Search("planted lost wakeup", 200, LostWakeupAsync);
        Assert.Contains("Deadlock", found.Bug, StringComparison.Ordinal);
    }

    [Fact]
    public void A_stop_that_spins_forever_is_found_and_its_trace_replays()
    {
        CoyoteOutcome found = CoyoteRunner.Search("planted lost request to stop", 200, LostRequestAsync);
        Assert.Contains(nameof(StopReturns), found.Bug, StringComparison.Ordinal);
        Assert.Contains(nameof(StopReturns), CoyoteRunner.Replay(LostRequestAsync, found.Trace!).Bug, StringComparison.Ordinal);
    }

    [Fact]
    public void A_promise_that_is_open_at_the_end_is_found()
    {
        CoyoteOutcome found = CoyoteRunner.Search("planted open promise", 1, async () =>
        {
            Promise.Make<EntryIsCommitted>();
            Promise.Make<EntryIsCommitted>();
            await Task.Yield();
            Promise.Keep<EntryIsCommitted>();
        });
        Assert.Contains(nameof(EntryIsCommitted), found.Bug, StringComparison.Ordinal);
    }

    [Fact]
    public void Kept_promises_are_not_a_failure() => CoyoteRunner.Explore("promises kept", 20, async () =>
    {
        Task stop = Task.Run(static async () => await Task.Yield());
        Task[] promised = [Promise.EndsAsync<StopReturns>(stop), Promise.EndsAsync<StopReturns>(stop)];
        await Task.WhenAll(promised);
        await Promise.EndsAsync<StopReturns>(stop);
    });

    [Fact]
    public void An_uncontrolled_wait_is_refused()
    {
        CoyoteOutcome found = CoyoteRunner.Search("planted real time", 5, RealTimeWait.RunAsync);
        Assert.Contains("Task.WaitAsync", found.Bug, StringComparison.Ordinal);
    }

    private static async Task CheckThenActAsync()
    {
        object gate = new();
        int next = 0;
        var taken = new List<int>();
        async Task TakeAsync()
        {
            int ticket;
            lock (gate)
            {
                ticket = next;
            }

            await Task.Yield();
            lock (gate)
            {
                next = ticket + 1;
                Assert.True(!taken.Contains(ticket), "two tasks took the same ticket");
                taken.Add(ticket);
            }
        }

        await Task.WhenAll((Task[])[Task.Run(TakeAsync), Task.Run(TakeAsync)]);
    }

    private static async Task LostTaskAsync()
    {
        var scope = new NaiveScope();
        int running = 0;
        Task spawner = Task.Run(() => scope.Run(async () =>
        {
            Interlocked.Increment(ref running);
            await Task.Yield();
            Interlocked.Decrement(ref running);
        }));
        await Task.Yield();
        await scope.StopAsync();
        Assert.True(Volatile.Read(ref running) == 0, "a task outlived the stop");
        await spawner;
    }

    private static async Task LostRequestAsync()
    {
        const int Running = 1;
        const int Stopping = 2;
        int state = Running;
        Task worker = Task.Run(() =>
        {
            while (Volatile.Read(ref state) != Stopping)
            {
                SchedulingPoint.Yield();

                // The planted bug: this overwrites a stop request made since the check.
                Volatile.Write(ref state, Running);
            }
        });
        await Task.Yield();
        Volatile.Write(ref state, Stopping);
        await Promise.EndsAsync<StopReturns>(worker);
    }

    private static async Task LostWakeupAsync()
    {
        object gate = new();
        bool set = false;
        TaskCompletionSource? waiter = null;
        Task setter = Task.Run(() =>
        {
            TaskCompletionSource? woken;
            lock (gate)
            {
                woken = waiter;
                set |= woken is null;
            }

            woken?.TrySetResult();
        });
        bool wait;
        lock (gate)
        {
            wait = !set;
        }

        await Task.Yield();
        if (wait)
        {
            var mine = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            lock (gate)
            {
                waiter = mine;
            }

            await mine.Task;
        }

        await setter;
    }

    /// <summary>Checks the stop flag before it adds the task to its list, without holding a lock across both.</summary>
    private sealed class NaiveScope
    {
        private readonly object _gate = new();
        private readonly List<Task> _tasks = [];
        private volatile bool _stopped;

        internal void Run(Func<Task> body)
        {
            if (_stopped)
            {
                return;
            }

            Task task = Task.Run(body);
            lock (_gate)
            {
                _tasks.Add(task);
            }
        }

        internal async Task StopAsync()
        {
            _stopped = true;
            Task[] tasks;
            lock (_gate)
            {
                tasks = [.. _tasks];
            }

            await Task.WhenAll(tasks);
        }
    }
}
