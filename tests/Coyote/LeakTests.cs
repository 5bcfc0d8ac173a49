using SimGraph.Coyote;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>What the table of stops does not show: several findings in one test, and threads in the middle of their work.</summary>
public sealed class LeakTests
{
    [Fact]
    public void A_leak_hides_no_race_of_a_later_schedule()
    {
        // The first leak makes the test repeat its function six times, and then begin again.
        int schedules = -7;
        string report = Failures.Of(platform =>
        {
            _ = WaitAsync(CancellationToken.None);
            return ++schedules < 5 ? Task.CompletedTask : throw new IOException("the fifth schedule");
        });

        Assert.Matches(
            @"(?s)on schedule 5 .*the fifth schedule.*LeakTests\.WaitAsync"" in 4 schedules.*Accept = \["".*WaitAsync""\]", report);
    }

    [Fact]
    public void The_worst_leak_has_the_report_and_the_trace()
    {
        string report = Failures.Of(static async platform =>
        {
            using var stop = new CancellationTokenSource();
            _ = WaitAsync(stop.Token);
            if (Random.Shared.Next(10) == 0) // Unseeded: the schedule seeds it.
            {
                _ = new Timer(static _ => { }, null, TimeSpan.FromHours(1), Timeout.InfiniteTimeSpan);
            }

            await Task.Yield();
            stop.Cancel();
        });

        Assert.Matches(@"(?s)still alive: a timer.*simgraph repro.*Other findings.*WaitAsync.*Accept = \[""timer of ", report);
    }

    [Theory]
    [InlineData("task")]
    [InlineData("thread")]
    [InlineData("async")]
    public void Work_that_has_signalled_the_test_must_take_no_further_step(string kind)
    {
        Task StartAsync(bool continues)
        {
            var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            object gate = new();
            int after = 0;
            void Work()
            {
                bool writes = continues;
                lock (gate)
                {
                    done.SetResult();
                }

                _ = writes ? after++ : 0;
            }

            async Task InnerAsync()
            {
                await Task.Yield();
                Work();
            }

            if (kind == "thread")
            {
                new Thread(Work).Start();
            }
            else
            {
                _ = kind == "task" ? Task.Run(Work) : Task.Run(async () => await InnerAsync());
            }

            return done.Task;
        }

        CoyoteTest.Run(_ => StartAsync(continues: false), Failures.Few with { Schedules = 100 });
        Assert.Contains("AllowsCancelledLoops", Failures.Of(_ => StartAsync(continues: true), schedules: 100), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("pool", "thread of *LeakTests.Block")]
    [InlineData("loop", "thread of *LeakTests.Loop")]
    [InlineData("timer", "thread of *LeakTests.Block")]
    [InlineData("chain", "*LeakTests.Poll (a lambda in it)")]
    public void A_callback_that_outlives_the_test_is_one_leak(string kind, string name)
    {
        async Task StartAsync()
        {
            using var timer = new Timer(Block, null, kind == "timer" ? 1 : Timeout.Infinite, Timeout.Infinite);
            if (kind == "chain")
            {
                Poll();
            }
            else if (kind != "timer")
            {
                ThreadPool.QueueUserWorkItem(kind == "pool" ? Block : Loop);
            }

            await Task.Delay(2500);
        }

        // Without a stall, the function returns while all other work waits.
        CoyoteTestOptions options = Failures.Few with { Schedules = 5, LongestStall = TimeSpan.Zero };
        string report = Assert.Throws<SimulationFailedException>(() => CoyoteTest.Run(_ => StartAsync(), options)).Message;
        Assert.Matches(@"still alive: .* at LeakTests\.cs:\d+", report);
        CoyoteTest.Run(_ => StartAsync(), options with { Accept = [name] });
    }

    [Fact]
    public void A_callback_of_a_static_constructor_belongs_to_the_process() => CoyoteTest.Run(
        static async _ =>
        {
            Assert.True(Background.IsQueued);
            await Task.Delay(2500);
        },
        Failures.Few with { Schedules = 5 });

    [Fact]
    public void An_accepted_leak_needs_a_name() => Assert.Throws<ArgumentException>(static () => new CoyoteTestOptions { Accept = ["*"] });

    private static async Task WaitAsync(CancellationToken stop) => await Task.Delay(Timeout.Infinite, stop);

    private static void Block(object? state) => Thread.Sleep(Timeout.Infinite);

    private static void Loop(object? state)
    {
        while (true)
        {
            Thread.Sleep(1000);
        }
    }

    private static void Poll() => _ = Task.Delay(1000).ContinueWith(static _ => Poll(), TaskScheduler.Default);

    private static class Background
    {
        internal static readonly bool IsQueued = ThreadPool.QueueUserWorkItem(Loop) && ThreadPool.UnsafeQueueUserWorkItem(Block, null);
    }
}
