using SimGraph.Coyote.Tests.Harness;
using Xunit;

namespace SimGraph.Coyote.Tests;

/// <summary>Where threads switch with <c>Switches="Locks"</c>. The tests of <c>soak</c> and <c>repro</c> use these failures too.</summary>
public sealed class CoyoteTests
{
    [Fact]
    public void No_thread_switches_at_memory() => CoyoteTest.Run(static async _ =>
    {
        int count = 0;
        await Task.WhenAll(Task.Run(() => count++), Task.Run(() => count++));
        Assert.Equal(2, count);
    }, Sample.Of("plain increments", 100));

    [Fact]
    public void An_update_is_lost_between_two_volatile_accesses() => Assert.Matches("(?s)got lost.*Volatile.Write", Planted.Find(async _ =>
    {
        int count = 0;
        void Add() => Volatile.Write(ref count, Volatile.Read(ref count) + 1);
        await Task.WhenAll(Task.Run(Add), Task.Run(Add));
        Assert.True(count == 2, "an update got lost");
    }, Sample.Of("lost update", 100)));

    [Fact]
    public void A_lost_wakeup_is_found_as_a_deadlock() =>
        Assert.Contains("Deadlock", Planted.Find(static _ => LoseWakeupAsync(), Sample.Of("lost wakeup", 200)), StringComparison.Ordinal);

    private static async Task LoseWakeupAsync()
    {
        object gate = new();
        bool isSet = false;
        TaskCompletionSource? waiter = null;
        Task setter = Task.Run(() =>
        {
            lock (gate)
            {
                isSet = true;
                waiter?.SetResult();
            }
        });
        if (!Volatile.Read(ref isSet))
        {
            lock (gate)
            {
                waiter = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            }

            await waiter.Task;
        }

        await setter;
    }
}
