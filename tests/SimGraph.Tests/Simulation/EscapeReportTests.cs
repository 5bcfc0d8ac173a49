using System.Globalization;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>A real timer or work on the real pool fails the run. The message names the call, its line and its replacement.</summary>
public sealed class EscapeReportTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private int _line;

    [Theory]
    [InlineData("Task.Delay uses the real clock", "use IPlatform.Clock.DelayAsync")]
    [InlineData("new CancellationTokenSource uses the real clock", "use Deadline.After with IPlatform.Clock")]
    [InlineData("CancellationTokenSource.CancelAfter uses the real clock", "use Deadline.After with IPlatform.Clock")]
    [InlineData("SemaphoreSlim.WaitAsync uses the real clock", "use Deadline.After with IPlatform.Clock")]
    [InlineData("new PeriodicTimer uses the real clock", "pass IPlatform.Clock as its TimeProvider")]
    [InlineData("Task.Run runs code on the thread pool", "use TaskScope.Run")]
    [InlineData("ThreadPool.QueueUserWorkItem runs code on the thread pool", "use TaskScope.Run")]
    [InlineData("Parallel.ForEachAsync runs code on the thread pool", "use a loop")]
    [InlineData("ConfigureAwait(false) continues on the thread pool", "use a plain await")]
    public void The_message_names_the_call_its_line_and_the_replacement(string what, string instead)
    {
        RunResult result = Worlds.Run(1, async (world, harness) =>
        {
            Machine machine = world.AddMachine("m", new MachineOptions());
            string call = what.Replace("new ", string.Empty, StringComparison.Ordinal).Split(' ')[0];
            machine.Boot((platform, stop) => ActAsync(call, platform, stop));
            await harness.Clock.DelayAsync(10 * Second, CancellationToken.None);
        });

        Assert.Equal((ViolationClass.Nondeterminism, "nondeterminism.escape"), (result.Violation!.Class, result.Violation.Name));
        string expected = string.Create(CultureInfo.InvariantCulture, $"{what}: EscapeReportTests.cs:{_line} ({instead}");
        Assert.StartsWith(expected, result.Violation.Message, StringComparison.Ordinal);
        Assert.True(result.VirtualTime < 2 * Second, "the run continued after the call");
    }

    [Fact]
    public void Real_timers_and_pool_work_of_other_threads_are_not_escapes()
    {
        using var begun = new ManualResetEventSlim();
        using var done = new ManualResetEventSlim();
        var other = new Thread(() =>
        {
            begun.Wait();
            using var limit = new CancellationTokenSource(Second);
            ThreadPool.UnsafeQueueUserWorkItem(static _ => { }, null);
            done.Set();
        });
        other.UnsafeStart();
        RunResult result = Worlds.Run(1, async (_, platform) =>
        {
            begun.Set();
            SpinWait.SpinUntil(() => done.IsSet);
            await platform.Clock.DelayAsync(Second, CancellationToken.None);
        });
        other.Join();

        Assert.Null(result.Violation);
    }

    private async Task ActAsync(string call, IPlatform platform, CancellationToken stop)
    {
        using var source = new CancellationTokenSource();
        using var semaphore = new SemaphoreSlim(0);
        switch (call)
        {
            case "Task.Delay":
                await Task.Delay(Here(1), stop);
                break;
            case "CancellationTokenSource":
                using (new CancellationTokenSource(Here(1)))
                {
                    await platform.Clock.DelayAsync(Second, stop);
                }

                break;
            case "CancellationTokenSource.CancelAfter":
                source.CancelAfter(Here(1));
                break;
            case "SemaphoreSlim.WaitAsync":
                await semaphore.WaitAsync(Here(1), stop);
                break;
            case "PeriodicTimer":
                using (new PeriodicTimer(TimeSpan.FromMilliseconds(Here(1))))
                {
                    break;
                }

            case "Task.Run":
                RunAndBlock();
                break;
            case "Parallel.ForEachAsync":
                await Parallel.ForEachAsync([Here(1)], stop, static (_, _) => ValueTask.CompletedTask);
                break;
            case "ThreadPool.QueueUserWorkItem":
                ThreadPool.QueueUserWorkItem(static _ => { }, Here(1));
                break;
            default:
                var pipe = new Pipe(new PipeOptions(readerScheduler: new GlobalQueue()));
                Task reader = ReadAsync(pipe.Reader, stop);
                await pipe.Writer.WriteAsync(new byte[1], stop);
                await reader;
                break;
        }
    }

#pragma warning disable VSTHRD002 // Blocking is the mistake that is reported.
    private void RunAndBlock() => Here(Task.Run(static () => { }, CancellationToken.None)).Wait(CancellationToken.None);
#pragma warning restore VSTHRD002

    private async Task ReadAsync(PipeReader reader, CancellationToken stop) => await Here(reader).ReadAsync(stop).ConfigureAwait(false);

    private T Here<T>(T value, [CallerLineNumber] int line = 0)
    {
        _line = line;
        return value;
    }

    private sealed class GlobalQueue : PipeScheduler
    {
        public override void Schedule(Action<object?> action, object? state) =>
            System.Threading.ThreadPool.UnsafeQueueUserWorkItem(action, state, preferLocal: false);
    }
}
