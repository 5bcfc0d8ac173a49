using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class InvariantTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private int _leaders;

    [Fact]
    public void The_run_ends_at_the_step_that_breaks_an_invariant_for_a_moment()
    {
        Violation violation = Play(world => world.AddInvariant("at most one leader", () => _leaders <= 1)).Violation!;

        Assert.Equal(("invariant.at-most-one-leader", 2 * Second), (violation.Name, violation.At));
        Assert.Matches(@"a step of task main on b .*InvariantTests.LeadAsync, which waits at .*cs:\d+", violation.Message);
    }

    [Fact]
    public void A_failed_assertion_is_a_violation_of_its_invariant()
    {
        Violation violation = Play(world => world.AddInvariant("one leader", () => Assert.InRange(_leaders, 0, 1))).Violation!;

        Assert.Equal("invariant.one-leader", violation.Name);
        Assert.Contains("Assert.InRange", violation.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_callback_of_a_timer_is_checked_too()
    {
        RunResult result = new World(new WorldOptions { Seed = 1 }).Run(async (world, harness) =>
        {
            world.AddInvariant("no leader", () => _leaders == 0);
            using ITimer timer = harness.Clock.CreateTimer(_ => _leaders ^= 1, null, Second, Second);
            await harness.Clock.DelayAsync(2.5 * Second, CancellationToken.None);
        });

        Assert.Equal(Second, result.Violation?.At);
    }

    [Fact]
    public void An_invariant_that_holds_does_not_change_the_run()
    {
        RunResult result = Play(world => world.AddInvariant("few leaders", () => _leaders <= 2));

        Assert.Null(result.Violation);
        Assert.Equal(Play(static _ => { }).Hash, result.Hash);
    }

    [Fact]
    public void An_accepted_invariant_is_broken_once_and_hides_no_other()
    {
        int failures = 0;

        RunResult result = Play(world =>
        {
            world.Accept("invariant.no-leader");
            world.AddInvariant("no leader", () => _leaders == 0 || ++failures < 0);
            world.AddInvariant("one leader", () => _leaders <= 1);
        });

        Assert.Equal(("invariant.one-leader", 1), (result.Violation?.Name, failures));
    }

    [Fact]
    public void An_invariant_may_neither_act_nor_be_async()
    {
        RunResult acting = Play(static world => world.AddInvariant("boots", () => world.AddMachine("c", new()).Boot(IdleAsync).IsAlive));
#pragma warning disable VSTHRD101 // This is the mistake.
        RunResult waiting = Play(static world => world.AddInvariant("yields", check: (Action)(static async () => await Task.Yield())));
#pragma warning restore VSTHRD101

        Assert.Equal("harness.invariant-acts", acting.Violation?.Name);
        Assert.Equal("scenario.ArgumentException", waiting.Violation?.Name);
    }

    private static Task IdleAsync(IPlatform platform, CancellationToken stop) => platform.Clock.DelayAsync(Timeout.InfiniteTimeSpan, stop);

    private RunResult Play(Action<World> state) => new World(new WorldOptions { Seed = 1 }).Run(async (world, _) =>
    {
        state(world);
        Incarnation first = world.AddMachine("a", new()).Boot((platform, stop) => LeadAsync(platform, Second, stop));
        await world.AddMachine("b", new()).Boot((platform, stop) => LeadAsync(platform, 2 * Second, stop)).Exited;
        await first.Exited;
    });

    private async Task LeadAsync(IPlatform platform, TimeSpan from, CancellationToken stop)
    {
        await platform.Clock.DelayAsync(from, stop);
        _leaders++;
        await platform.Clock.DelayAsync(1.001 * Second, stop);
        _leaders--;
    }
}
