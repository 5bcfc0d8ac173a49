using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>
/// A wait that blocks the run's only thread fails the run and reports its location, unless another thread is about to complete it.
/// </summary>
public sealed class BlockingWaitTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

#pragma warning disable VSTHRD002, xUnit1031 // Blocking waits are the subject of these tests.
    public static TheoryData<string, Action<IPlatform>> Waits => new()
    {
        { "Task.Wait", platform => platform.Clock.DelayAsync(Hour, CancellationToken.None).Wait(CancellationToken.None) },
        { "SemaphoreSlim.Wait", _ => new SemaphoreSlim(0).Wait(CancellationToken.None) },
        { "WaitHandle.WaitOne", _ => new ManualResetEvent(false).WaitOne() },
    };
#pragma warning restore VSTHRD002, xUnit1031

    [Theory]
    [MemberData(nameof(Waits), DisableDiscoveryEnumeration = true)]
    public void A_wait_that_never_completes_is_reported_with_its_location(string call, Action<IPlatform> wait)
    {
        bool hasContinued = false;
        RunResult result = Worlds.Run(1, async (world, _) =>
        {
            Machine machine = world.AddMachine("m", new MachineOptions());
            await machine.Boot((platform, _) =>
            {
                wait(platform);
                hasContinued = true;
                return Task.CompletedTask;
            }).Exited;
        });

        Assert.Equal((ViolationClass.Liveness, "liveness.blocking-wait"), (result.Violation!.Class, result.Violation.Name));
        Assert.StartsWith($"{call} blocks the only thread of the run: ", result.Violation.Message, StringComparison.Ordinal);
        Assert.Contains("BlockingWaitTests", result.Violation.Message.Split('\n')[0], StringComparison.Ordinal);
        Assert.False(hasContinued);
    }

    [Fact]
    public void Polling_a_wait_handle_is_not_a_blocking_wait()
    {
        using var handle = new ManualResetEvent(false);
        bool isSet = true;
        Assert.Null(Worlds.Run(1, (_, _) =>
        {
            isSet = handle.WaitOne(0);
            return Task.CompletedTask;
        }).Violation);
        Assert.False(isSet);
    }

    [Fact]
    public void A_lock_that_another_thread_holds_for_a_moment_is_waited_for()
    {
        object gate = new();
        using var isHeld = new ManualResetEventSlim();
        using var isWanted = new ManualResetEventSlim();
        Thread runner = Thread.CurrentThread;
        var other = new Thread(() =>
        {
            lock (gate)
            {
                isHeld.Set();
                isWanted.Wait();

                // Release the lock once the run's thread has stopped spinning and is blocked.
                SpinWait.SpinUntil(() => runner.ThreadState.HasFlag(ThreadState.WaitSleepJoin), TimeSpan.FromSeconds(10));
            }
        });
        other.Start();
        isHeld.Wait(TestContext.Current.CancellationToken);
        RunResult result = Worlds.Run(1, (_, _) =>
        {
            isWanted.Set();
            lock (gate)
            {
                return Task.CompletedTask;
            }
        });
        other.Join();

        Assert.Null(result.Violation);
    }
}
