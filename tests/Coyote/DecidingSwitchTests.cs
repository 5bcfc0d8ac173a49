using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>Each race is followed by more steps than a report shows.</summary>
public sealed class DecidingSwitchTests
{
    [Fact]
    public void The_preemption_between_two_locks_is_shown_with_the_steps_of_both_tasks()
    {
        string report = Failures.Of(static async _ =>
        {
            (object gate, int history, int subscribers, int delivered) = (new(), 0, 0, 0);
            void Subscribe()
            {
                Under(gate, () => delivered += history);
                Under(gate, () => subscribers++);
            }

            await Task.WhenAll(Task.Run(Subscribe), Task.Run(() => Under(gate, () => (history, delivered) = (1, delivered + subscribers))));
            CleanUp(() => Under(gate, () => (history, subscribers) = (0, 0)));
            Assert.Equal(1, delivered);
        });
        (string first, string second, string cleanup) = (Failures.Above(8), Failures.Above(7), Failures.Above(3));
        Assert.Matches($"(?s){first} +reads history.*is preempted.*writes history.*{second} +writes subscribers", report);
        Assert.Single(LinesOf(report), static line => line.Contains("-->", StringComparison.Ordinal));
        Assert.InRange(LinesOf(report).Count(line => line.Contains(cleanup, StringComparison.Ordinal)), 0, 3);
    }

    [Fact]
    public void A_failure_that_needs_two_preemptions_shows_both()
    {
        string report = Failures.Of(static async platform =>
        {
            // A random choice of Coyote must stay the same while switches are removed.
            (int phase, bool hasSeenBoth, bool isUnlucky) = (0, false, platform.Random.Get("luck").Next(3) == 2);
            await Task.WhenAll(Task.Run(() => hasSeenBoth = phase == 0 && phase == 1), Task.Run(() => (phase, phase) = (1, 2)));
            CleanUp(() => phase = 0);
            Assert.False(hasSeenBoth && isUnlucky);
        }, schedules: 500);
        Assert.Matches("(?s)reads phase.*is preempted.*writes phase.*is preempted.*reads phase", report);
    }

    [Fact]
    public void An_order_that_fails_without_a_preemption_is_named()
    {
        string report = Failures.Of(static async _ =>
        {
            (int stock, int seen) = (1, 0);
            await Task.WhenAll(Task.Run(() => stock = 0), Task.Run(() => seen = stock));
            CleanUp(() => stock = 2);
            Assert.Equal(1, seen);
        });
        Assert.Matches($@"(?s)-->.*{Failures.Above(4)} +writes stock.*{Failures.Above(4)} +reads stock", report);
    }

    [Fact]
    public void A_failure_that_needs_no_switch_shows_the_last_steps() => Assert.Matches(
        "(?s)The last steps.*awaits.*calls Stream.WriteByte",
        Failures.Of(static async _ =>
        {
            for (int round = 0; round < 30; round++)
            {
                await Task.Yield();
                Stream.Null.WriteByte(0);
            }

            Assert.Fail("in every schedule");
        }));

    private static string[] LinesOf(string report) => report.Split('\n');

    private static void Under(object gate, Action action)
    {
        lock (gate)
        {
            action();
        }
    }

    private static void CleanUp(Action step)
    {
        for (int round = 0; round < 30; round++)
        {
            step();
            Under(step, static () => { });
        }
    }
}
