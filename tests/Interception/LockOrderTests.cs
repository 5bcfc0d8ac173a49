using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>Opposite orders of locks are found without their deadlock, which a further run then forces.</summary>
public sealed class LockOrderTests
{
    private static readonly SimulationTestOptions FewSeeds = new() { Seeds = 12, RepeatsInNewProcess = false };

    [Fact]
    public void Threads_that_never_overlap_are_driven_into_their_deadlock() => Assert.Matches(
        "(?s)each other's locks.*until another thread takes the locks in the opposite order.*SIMGRAPH_REPLAY.*deadlock in .*Pay",
        Assert.Throws<SimulationFailedException>(() => SimulationTest.Run(Payments(pause: 5000), options: FewSeeds)).Message);

    [Fact]
    public void A_yield_does_not_end_the_preemption_of_another_thread() => Assert.Contains(
        Enumerable.Range(1, 100), static seed => Runs.Of(Payments(pause: 0), (ulong)seed).Violation?.Name == "liveness.deadlock");

    [Fact]
    public void A_common_lock_keeps_the_orders_apart() => Assert.Empty(Runs.Passing(Payments(pause: 5, guard: new())).OpposedRequests);

    [Fact]
    public void Orders_that_the_program_keeps_apart_are_only_named()
    {
        SimulationTest.Run(Payments(pause: null), options: FewSeeds);

        Assert.Matches(
            @"opposite orders.*in LockOrderTests.Pay \(LockOrderTests.cs:\d+\)",
            RunFindings.Describe(Runs.Passing(Payments(pause: null)).Counters));
    }

    [Fact]
    public void A_hang_that_only_the_held_thread_causes_is_no_finding() => SimulationTest.Run(
        static async (world, _) =>
        {
            var done = new TaskCompletionSource();
            Machine bank = world.AddMachine("bank", new());
            bank.Boot((_, stop) =>
            {
                (object a, object b) = (new(), new());
                Pay(a, b, new());
                Pay(b, a, new());
                done.SetResult();
                return Task.Delay(Timeout.Infinite, stop);
            });
            await Task.Delay(10_000);
            bank.Crash();
            await done.Task;
        },
        options: FewSeeds);

    // Without a pause, the second thread waits for the end of the first.
    private static Func<World, Runtime.IPlatform, Task> Payments(int? pause, Lock? guard = null) => (world, _) =>
        world.AddMachine("bank", new()).Boot((_, _) =>
        {
            (object a, object b) = (new(), new());
            Pay(a, b, guard ?? new());
            Pay(b, a, guard ?? new());
            var first = new Thread(() => Pay(a, b, guard ?? new()));
            var second = new Thread(() =>
            {
                (pause is { } milliseconds ? () => Thread.Sleep(milliseconds) : (Action)first.Join)();
                Pay(b, a, guard ?? new());
            });
            Array.ForEach([first, second], static thread => thread.Start());
            Array.ForEach([first, second], static thread => thread.Join());
            return Task.CompletedTask;
        }).Exited;

    private static void Pay(object from, object to, Lock guard)
    {
        lock (guard)
        {
            lock (from)
            {
                lock (to)
                {
                    GC.KeepAlive(to);
                }
            }
        }
    }
}
