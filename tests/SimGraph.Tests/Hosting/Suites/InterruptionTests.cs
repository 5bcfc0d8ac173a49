using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Guest.Session.Schedules;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Kernel.Threads;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>What the seeds choose for runs of tests, and how an interruption is explained.</summary>
public sealed class InterruptionTests
{
    private static readonly ulong[] Seeds = [.. Enumerable.Range(1, 300).Select(static seed => (ulong)seed)];

    [Fact]
    public void Stalls_are_few_and_most_seeds_have_none()
    {
        TimeSpan[][] stalls = [.. Seeds.Select(static seed => Draw(seed, 10_000).Where(static one => one > TimeSpan.Zero).ToArray())];

        Assert.InRange(stalls.Count(static run => run.Length > 0), 60, 140);
        Assert.All(stalls, static run => Assert.InRange(run.Length, 0, 3));
        Assert.Equal(InterruptionDraw.StallMax, stalls.SelectMany(static run => run).Max());
    }

    [Fact]
    public void Switches_become_rare_in_a_stress_loop() =>
        Assert.InRange(Seeds[..10].Max(static seed => Draw(seed, 1_000_000).Count), 100, 1_000);

    [Fact]
    public void Making_every_choice_quiet_gives_the_machine_of_the_quiet_seed()
    {
        TestEnvironment quiet = TestEnvironment.Of(new TestRun([], TestRun.QuietSeed));

        Assert.All(Seeds, seed => Assert.Equal(quiet, TestEnvironment.Of(new TestRun([], seed) { Quiet = TestChoice.All })));
        Assert.Contains(Seeds, seed => TestEnvironment.Of(new TestRun([], seed)) != quiet);
    }

    [Fact]
    public void A_pool_that_is_low_on_memory_replaces_blocked_threads_slowly()
    {
        var pool = new PoolSize(processors: 2, isBounded: true) { IsLowOnMemory = true, Blocked = 2 };

        Assert.Equal(2, pool.Goal);
        Assert.Equal(500, pool.InjectionDelay(isStarved: true));
        pool.Inject();
        Assert.Equal(3, pool.Goal);
    }

    [Fact]
    public void A_switch_is_explained_by_the_conflicting_accesses()
    {
        var log = new InterruptionLog();
        (Strand first, Strand second) = (new(1), new(2));

        log.OnAccess(first, ThreadCall.Switch, "read `count` at Cart.cs:31");
        log.OnInterrupt(first, TimeSpan.Zero, ThreadCall.Switch, "wrote `count` at Cart.cs:33");
        log.OnAccess(second, ThreadCall.Switch, "wrote `name` at Cart.cs:30");
        log.OnAccess(second, ThreadCall.Switch, "read `count` at Cart.cs:31");
        log.OnAccess(second, ThreadCall.Switch, "wrote `count` at Cart.cs:33");
        log.OnResume(first);

        Assert.Equal(
            "thread A read `count` at Cart.cs:31, then thread B wrote it at Cart.cs:33, before thread A wrote it at Cart.cs:33",
            Assert.Single(log.Explain()));
    }

    [Theory]
    [InlineData("cart", false, "hits")]
    [InlineData("other cart", false, "count")]
    [InlineData("cart", true, "count")]
    public void An_explanation_distinguishes_objects_and_prefers_a_race(string owner, bool countRaces, string named)
    {
        var log = new InterruptionLog();
        (Strand first, Strand second) = (new(1), new(2));
        void Access(Strand strand, string label, string address)
        {
            log.OnAccess(strand, ThreadCall.Switch, label);
            log.Locate(strand, label, address);
        }

        Access(first, "read `count` at Cart.cs:1", "cart.count");
        Access(first, "wrote `hits` at Cart.cs:2", "cart.hits");
        log.OnInterrupt(first, TimeSpan.Zero, ThreadCall.Switch, "wrote `name` at Cart.cs:3");
        Access(second, "wrote `hits` at Cart.cs:2", $"{owner}.hits");
        Access(second, "wrote `count` at Cart.cs:4", "cart.count");
        if (countRaces)
        {
            log.OnRace("read `count` at Cart.cs:1", "wrote `count` at Cart.cs:4");
        }

        Assert.Equal(named, Assert.Single(log.Explain()).Split('`')[1]);
    }

    [Fact]
    public void A_stall_is_explained_by_its_line_and_length()
    {
        var log = new InterruptionLog();

        log.OnInterrupt(new Strand(1), TimeSpan.FromMilliseconds(19), ThreadCall.Switch, "wrote `isDone` at Worker.cs:12");

        Assert.Equal("fails if the thread that runs Worker.cs:12 is 19 ms late", Assert.Single(log.Explain()));
    }

    private static List<TimeSpan> Draw(ulong seed, int points)
    {
        var draw = new InterruptionDraw(seed);
        draw.BeginTest();
        return [.. Enumerable.Range(0, points).Select(_ => draw.Next(call: null, hasRivals: true)).OfType<TimeSpan>()];
    }
}
