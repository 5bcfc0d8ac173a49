using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Microsoft.Extensions.Hosting;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>Async methods that no scope knows must not outlive a stop, and their exceptions must not be lost.</summary>
public sealed class ForgottenWorkTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private int _line;

    public enum Ending
    {
        Stop,
        Crash,
        None,
    }

    [Theory]
    [InlineData("mailbox")]
    [InlineData("channel")]
    [InlineData("semaphore")]
    [InlineData("source")]
    public void A_forgotten_method_is_a_leak_with_the_line_of_its_await(string awaited)
    {
        Violation? violation = Run((platform, stop) =>
        {
            _ = WaitForeverAsync(awaited);
            return Worlds.UntilStoppedAsync(stop);
        });

        Assert.Equal("leak.outlived-stop", violation?.Name);
        Assert.Contains($".WaitForeverAsync, which waits at ForgottenWorkTests.cs:{_line} ", violation!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_method_that_ends_the_program_and_then_waits_again_is_a_leak()
    {
        Violation? violation = Run((platform, stop) =>
        {
            var done = new TaskCompletionSource();
            _ = SignalAsync(done);
            return done.Task;
        });

        Assert.Contains("SignalAsync", violation?.Message, StringComparison.Ordinal);

        static async Task SignalAsync(TaskCompletionSource done)
        {
            await Task.Yield();
            done.SetResult();
            await new TaskCompletionSource().Task;
        }
    }

    [Fact]
    public void Work_of_Task_Run_that_has_not_begun_is_a_leak()
    {
        Violation? violation = Run(static (platform, stop) =>
        {
            _ = Task.Run(static () => { }, CancellationToken.None);
            return Task.CompletedTask;
        });

        Assert.Contains("which has not begun", violation?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_crash_and_an_abandoned_iterator_are_no_leaks()
    {
        Assert.Null(Run((_, _) => WaitForeverAsync("source"), Ending.Crash));
        Assert.Null(Run(static async (_, stop) => await CountAsync().GetAsyncEnumerator(stop).MoveNextAsync()));

        static async IAsyncEnumerable<int> CountAsync()
        {
            await Task.Yield();
            yield return 1;
            yield return 2;
        }
    }

    [Theory]
    [InlineData(0, Ending.Stop)]
    [InlineData(1, Ending.Stop)]
    [InlineData(1, Ending.Crash)]
    [InlineData(1, Ending.None)]
    public void An_exception_in_a_discarded_task_is_a_violation(int secondsBefore, Ending ending)
    {
        Violation? violation = Run(
            (platform, stop) =>
            {
                _ = FailAsync(platform, secondsBefore);
                return Worlds.UntilStoppedAsync(stop);
            },
            ending);

        Assert.Equal("unhandled.FormatException", violation?.Name);
        Assert.Contains("nothing awaits", violation!.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, Ending.Stop)]
    [InlineData(1, Ending.Stop)]
    [InlineData(0, Ending.Crash)]
    [InlineData(1, Ending.Crash)]
    [InlineData(1, Ending.None)]
    public void An_exception_that_the_stop_would_observe_is_no_violation(int secondsBefore, Ending ending) => Assert.Null(Run(
        async (platform, stop) =>
        {
            Task[] tasks = [FailAsync(platform, secondsBefore), FailAsync(platform, secondsBefore)];
            await Worlds.UntilStoppedAsync(stop);
            await Assert.ThrowsAsync<FormatException>(() => Task.WhenAll(tasks));
        },
        ending));

    [Fact]
    public void An_exception_in_a_task_that_is_kept_but_never_awaited_is_a_violation()
    {
        List<Task> kept = [];
        Violation? violation = Run((platform, stop) =>
        {
            kept.Add(FailAsync(platform, 1));
            return Worlds.UntilStoppedAsync(stop);
        });

        Assert.Equal("unhandled.FormatException", violation?.Name);
        Assert.True(Assert.Single(kept).IsFaulted);
    }

    [Fact]
    public void The_async_callback_of_a_timer_belongs_to_its_process()
    {
        Violation? violation = Run(async (platform, stop) =>
        {
            await using ITimer timer = platform.Clock.CreateTimer(state => _ = TickAsync(), null, Second, Timeout.InfiniteTimeSpan);
            await Worlds.UntilStoppedAsync(stop);

            async Task TickAsync()
            {
                await Task.Yield();
                await WaitForeverAsync("source");
            }
        });

        Assert.Equal("leak.outlived-stop", violation?.Name);
        Assert.Contains("started by timer callback", violation!.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Ending.Stop)]
    [InlineData(Ending.Crash)]
    [InlineData(Ending.None)]
    public void The_stop_of_a_BackgroundService_does_not_hide_its_exception(Ending ending)
    {
        Violation? violation = Run(
            static async (platform, stop) =>
            {
                using var service = new FailingService(platform);
                await service.StartAsync(stop);
                await Worlds.UntilStoppedAsync(stop);
                await service.StopAsync(CancellationToken.None);
            },
            ending);

        Assert.StartsWith("FailingService.ExecuteAsync on m failed", violation?.Message, StringComparison.Ordinal);
    }

    private static Violation? Run(Func<IPlatform, CancellationToken, Task> program, Ending ending = Ending.Stop) =>
        Worlds.Run(1, async (world, harness) =>
        {
            Machine machine = world.AddMachine("m", new MachineOptions());
            machine.Boot(program);
            await harness.Clock.DelayAsync(5 * Second, CancellationToken.None);
            if (ending == Ending.Stop)
            {
                await machine.StopAsync(Second);
            }
            else if (ending == Ending.Crash)
            {
                machine.Crash();
            }
        }).Violation;

    private static async Task FailAsync(IPlatform platform, int secondsBefore)
    {
        await platform.Clock.DelayAsync(secondsBefore * Second, CancellationToken.None);
        throw new FormatException("lost");
    }

    private async Task WaitForeverAsync(string awaited)
    {
        using var semaphore = new SemaphoreSlim(0);
        switch (awaited)
        {
            case "mailbox":
                await Here(new Mailbox<int>(1)).WaitToReceiveAsync(CancellationToken.None);
                break;
            case "channel":
                await Here(Channel.CreateBounded<int>(1)).Reader.ReadAsync(CancellationToken.None);
                break;
            case "semaphore":
                await Here(semaphore).WaitAsync(CancellationToken.None);
                break;
            default:
                await Here(new TaskCompletionSource()).Task;
                break;
        }
    }

    private T Here<T>(T value, [CallerLineNumber] int line = 0)
    {
        _line = line;
        return value;
    }

    private sealed class FailingService(IPlatform platform) : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => FailAsync(platform, 1);
    }
}
