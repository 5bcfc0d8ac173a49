using System.Runtime.CompilerServices;
using SimGraph.Runtime;
using SimGraph.Runtime.Pooling;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class PooledBuilderTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);

    [Fact]
    public void Concurrent_calls_return_their_own_results_in_the_same_steps_as_with_the_default_builder()
    {
        RunResult pooled = RunCallers(PooledTwiceAsync);
        RunResult ordinary = RunCallers(OrdinaryTwiceAsync);

        Assert.Null(pooled.Violation);
        Assert.Equal((ordinary.Steps, ordinary.Hash), (pooled.Steps, pooled.Hash));
    }

    [Fact]
    public void Repeated_calls_allocate_less_than_with_the_default_builder() =>
        Assert.InRange(BytesOfCalls(PooledTwiceAsync), 1, BytesOfCalls(OrdinaryTwiceAsync) - (1_000 * 100));

    [Fact]
    public void An_exception_reaches_the_caller_and_not_the_next_call() => Run(async harness =>
    {
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(async () => await PooledTwiceAsync(harness.Clock, -1));
        Assert.Equal(4, await PooledTwiceAsync(harness.Clock, 2));
    });

    [Fact]
    public void A_second_await_is_refused() => Run(async harness =>
    {
        ValueTask<int> call = PooledTwiceAsync(harness.Clock, 1);
        await call;
        await Assert.ThrowsAsync<InvalidOperationException>(async () => await call);
    });

    [Fact]
    public void The_execution_context_flows_into_a_call_and_not_out_of_it() => Run(async harness =>
    {
        var local = new AsyncLocal<int> { Value = 1 };
        await ChangeAsync(harness.Clock, local);
        Assert.Equal(1, local.Value);
    });

    [Fact]
    public async Task Outside_a_simulation_a_call_is_an_ordinary_task()
    {
        var gate = new TaskCompletionSource();
        ValueTask call = WaitAsync(gate.Task);
        Assert.False(call.IsCompleted);

        gate.SetResult();
        await call;
        Assert.True(call.IsCompletedSuccessfully);
    }

    private static void Run(Func<IPlatform, Task> body) =>
        Assert.Null(new World(new WorldOptions { Seed = 1 }).Run((_, harness) => body(harness)).Violation);

    private static RunResult RunCallers(Func<TimeProvider, int, ValueTask<int>> twice) =>
        new World(new WorldOptions { Seed = 1 }).Run(async (_, harness) =>
        {
            await using var scope = new TaskScope(harness.Tasks, "callers");
            foreach (int first in (int[])[0, 100, 200])
            {
                scope.Run("caller", async _ =>
                {
                    for (int number = first; number < first + 10; number++)
                    {
                        Assert.Equal(2 * number, await twice(harness.Clock, number));
                    }
                });
            }
        });

    private static long BytesOfCalls(Func<TimeProvider, int, ValueTask<int>> twice)
    {
        long bytes = 0;
        Run(async harness =>
        {
            long before = GC.GetAllocatedBytesForCurrentThread();
            for (int call = 0; call < 1_000; call++)
            {
                await twice(harness.Clock, call);
            }

            bytes = GC.GetAllocatedBytesForCurrentThread() - before;
        });
        return bytes;
    }

    [AsyncMethodBuilder(typeof(PooledBuilder<>))]
    private static async ValueTask<int> PooledTwiceAsync(TimeProvider clock, int number)
    {
        await clock.DelayAsync(Tick, CancellationToken.None);
        ArgumentOutOfRangeException.ThrowIfNegative(number);
        await clock.DelayAsync(Tick, CancellationToken.None);
        return 2 * number;
    }

    private static async ValueTask<int> OrdinaryTwiceAsync(TimeProvider clock, int number)
    {
        await clock.DelayAsync(Tick, CancellationToken.None);
        await clock.DelayAsync(Tick, CancellationToken.None);
        return 2 * number;
    }

    [AsyncMethodBuilder(typeof(PooledBuilder))]
    private static async ValueTask ChangeAsync(TimeProvider clock, AsyncLocal<int> local)
    {
        local.Value++;
        await clock.DelayAsync(Tick, CancellationToken.None);
        Assert.Equal(2, local.Value);
    }

    [AsyncMethodBuilder(typeof(PooledBuilder))]
    private static async ValueTask WaitAsync(Task gate) => await gate;
}
