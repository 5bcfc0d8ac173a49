using System.Diagnostics;
using System.Security.Cryptography;
using SimGraph.Coyote;
using Xunit;

#pragma warning disable VSTHRD002, xUnit1031, xUnit1051 // Calls without a clock or a token are the subject.

namespace SimGraph.Tests.CoyotePackage;

/// <summary>The timers, clocks and random numbers of .NET belong to the schedule.</summary>
public sealed class TimeTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    [Fact]
    public void All_timers_and_clocks_have_the_time_of_the_platform() => CoyoteTest.Run(
        static async platform =>
        {
            (var watch, long ticks) = (Stopwatch.StartNew(), Environment.TickCount64);
            await Task.Delay(Hour);
            Thread.Sleep(Hour);
            using var ticker = new PeriodicTimer(Hour);
            await ticker.WaitForNextTickAsync();
            var fired = new TaskCompletionSource();
            await using var timer = new Timer(_ => fired.SetResult(), null, Hour, Timeout.InfiniteTimeSpan);
            await fired.Task;
            using var stop = new CancellationTokenSource();
            stop.CancelAfter(Hour);
            await Assert.ThrowsAsync<TaskCanceledException>(() => Task.Delay(Timeout.Infinite, stop.Token));
            await Assert.ThrowsAsync<TimeoutException>(static () => new TaskCompletionSource().Task.WaitAsync(Hour));
            Assert.Equal((6 * Hour, 6 * Hour), (watch.Elapsed, TimeSpan.FromMilliseconds(Environment.TickCount64 - ticks)));
            Assert.Equal(platform.Clock.GetUtcNow(), DateTimeOffset.UtcNow);
        },
        Failures.Few);

    [Fact]
    public void The_clock_has_a_past() =>
        CoyoteTest.Run(static _ => Task.FromResult(Guid.CreateVersion7(DateTimeOffset.UtcNow.AddDays(-1))), Failures.Few);

    [Theory]
    [InlineData("delay", 1000, true)]
    [InlineData("delay", 60_000, true)]
    [InlineData("delay", 60_001, false)]
    [InlineData("blocking", 100, true)]
    [InlineData("blocking", 101, false)]
    [InlineData("platform", 1, false)]
    public void A_short_limit_overtakes_work_in_some_schedules(string kind, int limit, bool overtakes)
    {
        (int early, int late) = (0, 0);
        CoyoteTest.Run(
            async platform =>
            {
                int count = 0;
                Task work = Task.Run(() => count += count + count + count);
                TimeProvider clock = kind == "platform" ? platform.Clock : TimeProvider.System;
                bool isInTime = kind == "blocking" ? work.Wait(limit)
                    : work == await Task.WhenAny(work, Task.Delay(TimeSpan.FromMilliseconds(limit), clock));
                _ = isInTime ? late++ : early++;
                await work;
            },
            new() { Schedules = 200 });
        Assert.Equal((overtakes, true), (early > 0, late > early));
    }

    [Fact]
    public void A_timeout_of_seconds_can_complete_a_task_first() => Assert.Matches(
        "(?s)InvalidOperationException.*by 5000 ms.*only a mistake",
        Failures.Of(
            static async _ =>
            {
                var result = new TaskCompletionSource();
                await using var timeout = new Timer(_ => result.TrySetResult(), null, 5000, Timeout.Infinite);
                await Task.Run(result.SetResult);
            },
            schedules: 500));

    [Fact]
    public void The_guards_and_sleeps_of_a_test_hold() => CoyoteTest.Run(
        static async _ =>
        {
            List<int> results = [];
            Task work = Task.Run(() => results.Add(1));
            await Task.Delay(5000);
            Assert.Equal(1, results[0]);
            await work;
            work = Task.Run(() => results.Add(2));
            await Task.WhenAny(work, Task.Delay(5000));
            Assert.Equal(2, results[1]);
            await Task.Run(() => results.Add(3)).WaitAsync(TimeSpan.FromSeconds(1));
        },
        new() { Schedules = 300 });

    [Fact]
    public void The_longest_stall_is_an_option_that_the_report_names()
    {
        static async Task WorkAsync() => await Task.Run(static () => Thread.Yield()).WaitAsync(TimeSpan.FromMilliseconds(10));
        Assert.Matches("(?s)TimeoutException.*by 10 ms.*LongestStall", Failures.Of(static _ => WorkAsync(), schedules: 200));
        CoyoteTest.Run(static _ => WorkAsync(), new() { Schedules = 200, LongestStall = TimeSpan.Zero });
    }

    [Fact]
    public void Work_that_counts_as_polling_is_told_to_raise_the_step_limit() => Assert.Matches(
        "(?s)TimeoutException.*counts as polling.*StepLimit",
        Failures.Of(static async _ =>
        {
            int count = 0;
            await Task.Run(() => Enumerable.Range(0, 20_000).Sum(_ => count++)).WaitAsync(Hour);
        }));

    [Fact]
    public async Task A_trace_repeats_its_stalls_and_random_numbers_in_a_new_process()
    {
        string report = Failures.Of(
            static async _ =>
            {
                Task work = Task.Run(static () => Thread.Yield());
                bool isInTime = await Task.WhenAny(work, Task.Delay(10)) == work;
                Assert.True(isInTime || Random.Shared.Next(4) > 0); // Unseeded: the schedule seeds it.
                await work;
            },
            schedules: 500);
        if (Environment.GetEnvironmentVariable(Failures.Replay) is null)
        {
            await Failures.RunAgainAsync(Failures.Replay, report.Split("simgraph repro \"")[1].Split('"')[0]);
        }
        else
        {
            Assert.Contains("on schedule 1 ", report, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_loop_that_polls_lets_time_pass() => CoyoteTest.Run(
        static async _ =>
        {
            Task delay = Task.Delay(100);
            while (!delay.IsCompleted)
            {
                await Task.Yield();
            }

            var watch = Stopwatch.StartNew();
            while (watch.ElapsedMilliseconds < 1000)
            {
            }
        },
        new() { Schedules = 4 });

    [Fact]
    public void A_periodic_timer_must_be_disposed()
    {
        string report = Failures.Of(static _ => Task.FromResult(new Timer(static _ => { }, null, Hour, Hour)));
        Assert.Contains($"a timer, set at {Failures.Above(1)}", report, StringComparison.Ordinal);
    }

    [Fact]
    public void A_task_that_sleeps_at_the_end_is_named() => Assert.Contains("still runs", Failures.Of(static async platform =>
    {
        _ = Task.Run(static () => Thread.Sleep(2 * Hour));
        await Task.Delay(Hour);
    }), StringComparison.Ordinal);

    [Fact]
    public void Random_numbers_differ_between_schedules_and_repeat_with_them()
    {
        static string Draw()
        {
            string drawn = string.Empty;
            CoyoteTest.Run(
                _ => Task.FromResult(drawn += $"{Guid.NewGuid()} {Random.Shared.Next()} " // Unseeded: the schedule seeds it.
                    + $"{RandomNumberGenerator.GetInt32(int.MaxValue)} "),
                new() { Schedules = 3 });
            return drawn;
        }

        Assert.Equal(Draw(), Draw());
        Assert.Equal(9, Draw().Trim().Split(' ').Distinct().Count());
    }
}
