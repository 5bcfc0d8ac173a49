using Microsoft.Coyote.Runtime;
using SimGraph.Coyote.Engine;
using SimGraph.Coyote.Hooks;
using SimGraph.Coyote.Tests.Harness;
using Xunit;

namespace SimGraph.Coyote.Tests;

/// <summary>Operations share threads, which neither Coyote nor a scenario can tell from its schedule.</summary>
public sealed class OperationThreadTests
{
    private const int Tasks = 3;
    private const int Rounds = 20;
    private const int Schedules = 12;

    [Fact]
    public void Shared_threads_run_the_same_schedules_as_a_thread_for_each_operation()
    {
        (string shared, int fewThreads) = Run(reusesThreads: true);
        (string separate, int manyThreads) = Run(reusesThreads: false);
        Assert.Equal(separate, shared);
        Assert.Equal(separate.Length, manyThreads);

        Assert.InRange(fewThreads, 1, manyThreads / 5);
    }

    [Fact]
    public void A_task_has_the_async_locals_of_its_creator_and_none_of_the_previous_task_on_its_thread()
    {
        CoyoteRunner.Check("async locals", CoyoteRunner.Search("async locals", Schedules, static async () =>
        {
            var local = new AsyncLocal<int> { Value = 1 };
            for (int round = 0; round < Rounds; round++)
            {
                Task writer = Task.Run(() => local.Value = 2);
                await Task.Run(() => Assert.Equal(1, local.Value));
                await writer;
                Assert.Equal(1, local.Value);
            }
        }));
    }

    [Fact, Slow]
    public void Schedules_that_end_with_blocked_and_unstarted_tasks_do_not_disturb_later_ones()
    {
        string before = Run(reusesThreads: true).Order;
        CoyoteRunner.Check("abandoned tasks", CoyoteRunner.Search("abandoned tasks", 10 * Schedules, static async () =>
        {
            // Coyote interrupts these tasks when the schedule ends.
            for (int task = 0; task < Rounds; task++)
            {
                _ = Task.Run(static () => Operation.PauseUntil(static () => false));
                await Task.Yield();
            }
        }));
        Assert.Equal(before, Run(reusesThreads: true).Order);
    }

    // Returns the order in which the tasks took a lock, and the number of threads on which they did.
    private static (string Order, int Threads) Run(bool reusesThreads)
    {
        string order = string.Empty;
        var threads = new SortedSet<string>(StringComparer.Ordinal);
        OperationHooks.ReusesThreads = reusesThreads;
        try
        {
            CoyoteOutcome outcome = CoyoteRunner.Search("order of locks", Schedules, async () =>
            {
                object gate = new();
                async Task TakeTurnsAsync(int task)
                {
                    for (int round = 0; round < Rounds; round++)
                    {
                        await Task.Yield();
                        lock (gate)
                        {
                            order += (char)('a' + task);
                            threads.Add(Thread.CurrentThread.Name!);
                        }
                    }
                }

                await Task.WhenAll(Enumerable.Range(0, Tasks).Select(task => Task.Run(() => TakeTurnsAsync(task))).ToArray());
            });
            Assert.Null(outcome.Bug);
            return (order, threads.Count);
        }
        finally
        {
            OperationHooks.ReusesThreads = true;
        }
    }
}
