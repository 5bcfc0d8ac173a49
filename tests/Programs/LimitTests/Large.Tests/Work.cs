using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Large.Tests;

public sealed class Work
{
    [Fact]
    public Task Within_all_limits() => RunAndStopAsync(new Worker<int>(), delays: 3);

    [Fact]
    public Task Many_waits() => RunAndStopAsync(new Worker<int>(), delays: 13);

    [Fact]
    public async Task Many_moments()
    {
        await RunAndStopAsync(new Worker<int>(), delays: 9);
        await RunAndStopAsync(new Worker<long>(), delays: 9);
        await RunAndStopAsync(new Worker<byte>(), delays: 9);
    }

    [Fact]
    public void Large_argument_of_a_stop()
    {
        var worker = new Worker<int>();
        worker.Start();
        worker.Close(new int[100]);
    }

    [Fact]
    public void Many_owners()
    {
        Worker<int>[] workers = [.. Enumerable.Range(0, 513).Select(static _ => new Worker<int>())];
        Array.ForEach(workers, static worker => worker.Start());
        Array.ForEach(workers, static worker => worker.Stop());
    }

    [Fact]
    public void Many_stops_that_leave_work()
    {
        var end = new TaskCompletionSource();
        for (int count = 0; count < 1_001; count++)
        {
            var worker = new Worker<int>();
            worker.StartUntil(end.Task);
            worker.Stop();
        }

        end.SetResult();
    }

    [Fact]
    public void Many_tasks()
    {
        var worker = new Worker<int>();
        for (int count = 0; count < 4_097; count++)
        {
            worker.Start();
        }

        worker.Stop();
    }

    [Fact]
    public void Many_timers()
    {
        for (int count = 0; count < 2_001; count++)
        {
            using var timer = new Timer(static _ => { }, state: null, TimeSpan.FromHours(1), Timeout.InfiniteTimeSpan);
        }
    }

    [Fact]
    public void Many_failed_tasks()
    {
        var failure = new InvalidOperationException();
        for (int count = 0; count < 10_001; count++)
        {
            Assert.True(Task.FromException(failure).IsFaulted);
        }
    }

    [Fact]
    public async Task Large_shared_array()
    {
        int[] numbers = new int[1_025];
        await Task.WhenAll(Task.Run(Fill), Task.Run(Fill));

        void Fill()
        {
            for (int index = 0; index < numbers.Length; index++)
            {
                numbers[index] = index;
            }
        }
    }

    [Fact]
    public void Many_services_in_turn() => Assert.All(Resolve(), static counters => counters.Increment());

    [Fact]
    public void Many_services_at_once() => Assert.All([.. Resolve()], static counters => counters.Increment());

    private static IEnumerable<Counters> Resolve()
    {
        using ServiceProvider provider = new ServiceCollection().AddTransient<Counters>().BuildServiceProvider();
        for (int count = 0; count < 257; count++)
        {
            yield return provider.GetRequiredService<Counters>();
        }
    }

    private static async Task RunAndStopAsync<T>(Worker<T> worker, int delays)
    {
        worker.Start(delays);
        await Task.Delay(TimeSpan.FromSeconds(1));
        worker.Stop();
    }
}
