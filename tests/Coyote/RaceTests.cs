using SimGraph.Coyote;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>What a Coyote test finds without any configuration.</summary>
public sealed class RaceTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    [Fact]
    public void A_lost_update_is_reported_with_its_line()
    {
        string report = Failures.Of(static async _ =>
        {
            int count = 0;
            await Task.WhenAll(Task.Run(() => count++), Task.Run(() => count++));
            Assert.Equal(2, count);
        });
        Assert.Matches($@"task \d+ +{Failures.Above(3)} +writes count", report);
        Assert.Contains("simgraph repro", report, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("field", "writes Counter._field")]
    [InlineData("property", "writes Counter.Property")]
    [InlineData("static", "writes Counter._static")]
    [InlineData("element", "writes an element")]
    [InlineData("queue", "Data race on an object that is not thread-safe: Queue.Enqueue at RaceTests.cs")]
    public void A_race_in_an_async_method_is_found(string memory, string step) => Assert.Contains(
        step, Failures.Of(platform => CountTwiceAsync(platform.Tasks, counter => counter.AddAsync(memory))), StringComparison.Ordinal);

    [Fact]
    public void Overlapping_changes_of_another_object_of_dotnet_are_a_race() => Assert.Contains(
        "not thread-safe: StringBuilder.Append at RaceTests.cs",
        Failures.Of(static _ =>
        {
            var text = new System.Text.StringBuilder();
            return Task.WhenAll(Task.Run(() => text.Append('a')), Task.Run(() => text.Append('b')));
        }),
        StringComparison.Ordinal);

    [Fact]
    public void That_includes_a_call_through_its_base_class() => Assert.Contains(
        "not thread-safe: MemoryStream.WriteByte at RaceTests.cs",
        Failures.Of(static async _ =>
        {
            using Stream stream = new MemoryStream();
            await Task.WhenAll(Task.Run(() => stream.WriteByte(1)), Task.Run(() => stream.WriteByte(2)));
        }),
        StringComparison.Ordinal);

    [Fact]
    public void Locked_updates_hold() =>
        CoyoteTest.Run(static platform => CountTwiceAsync(platform.Tasks, static counter => counter.AddLockedAsync()), Failures.Few);

    [Fact]
    public void A_deadlock_names_the_locks()
    {
        string report = Failures.Of(static async _ =>
        {
            static void Take(object first, object second)
            {
                lock (first)
                {
                    lock (second)
                    {
                    }
                }
            }

            object left = new(), right = new();
            await Task.WhenAll(Task.Run(() => Take(left, right)), Task.Run(() => Take(right, left)));
        });
        Assert.Contains("Deadlock", report, StringComparison.Ordinal);
        Assert.Matches($"{Failures.Above(10)} +asks for a lock", report);
    }

    [Fact]
    public void Timers_of_the_same_moment_race() => Assert.Contains("Expected: 2", Failures.Of(static platform =>
        CountTwiceAsync(platform.Tasks, async counter =>
        {
            await platform.Clock.DelayAsync(Hour, default);
            await counter.AddAsync("field");
        })), StringComparison.Ordinal);

    [Fact]
    public void Time_advances_only_when_all_tasks_wait() => CoyoteTest.Run(
        static async platform =>
        {
            long start = platform.Clock.GetTimestamp();
            Task late = Task.Run(async () => await platform.Clock.DelayAsync(Hour, default));
            await CountTwiceAsync(platform.Tasks, static counter => counter.AddLockedAsync());
            Assert.Equal(TimeSpan.Zero, platform.Clock.GetElapsedTime(start));
            await late;
            Assert.Equal(Hour, platform.Clock.GetElapsedTime(start));
        },
        Failures.Few);

    [Fact]
    public void A_task_that_outlives_the_test_is_named()
    {
        string report = Failures.Of(static platform =>
        {
            new TaskScope(platform.Tasks, "owner").Run("sleeper", async stop => await platform.Clock.DelayAsync(Hour, stop));
            return Task.CompletedTask;
        });
        Assert.Contains($"owner/sleeper (started at {Failures.Above(3)})", report, StringComparison.Ordinal);
    }

    [Fact]
    public void A_forgotten_async_method_is_named()
    {
        string report = Failures.Of(static platform =>
        {
            async Task SleepAsync() => await platform.Clock.DelayAsync(Hour, default);
            _ = SleepAsync();
            return Task.CompletedTask;
        });
        Assert.Contains($"SleepAsync, which waits at {Failures.Above(4)}", report, StringComparison.Ordinal);
    }

    [Fact]
    public void An_exception_fails_a_schedule_unless_it_is_observed()
    {
        static Task StartAsync() => Task.Run(static async () =>
        {
            await Task.Yield();
            throw new TimeoutException("nobody sees this");
        });
        Assert.Contains("nobody sees this", Failures.Of(static _ => Task.FromResult(StartAsync())), StringComparison.Ordinal);
        CoyoteTest.Run(static async _ => Assert.NotNull((await Task.WhenAny([StartAsync()])).Exception), Failures.Few);
    }

    [Fact]
    public void An_exception_before_the_first_await_must_be_observed_too()
    {
        static async Task FailAsync() => await Task.FromResult(new List<int>()[0]);
        Assert.Contains("Nothing awaits", Failures.Of(static _ => Task.FromResult(FailAsync())), StringComparison.Ordinal);
    }

    [Fact]
    public void A_long_loop_does_not_exhaust_the_steps() => CoyoteTest.Run(
        static async _ =>
        {
            int[] prices = [.. Enumerable.Range(0, 2000)];
            int Sum(int from) => Enumerable.Range(from, 1000).Sum(index => prices[index]);
            Assert.Equal(1_999_000, (await Task.WhenAll(Task.Run(() => Sum(0)), Task.Run(() => Sum(1000)))).Sum());
        },
        Failures.Few);

    [Fact]
    public void A_test_that_never_ends_fails() => Assert.Contains("did not end within 1000 steps", Failures.Of(static async platform =>
    {
        while (true)
        {
            await platform.Clock.DelayAsync(Hour, default);
        }
    }), StringComparison.Ordinal);

    private static async Task CountTwiceAsync(ITaskHost host, Func<Counter, Task> add)
    {
        var counter = new Counter();
        await using var scope = new TaskScope(host, "counting");
        await Task.WhenAll(scope.Run("first", _ => add(counter)).Completion, scope.Run("second", _ => add(counter)).Completion);
        Assert.Equal(2, counter.Total);
    }

    private sealed class Counter
    {
        private static int _static;
        private readonly int[] _elements = [0];
        private readonly Queue<int> _queue = new([0]);
        private int _field;

        internal Counter() => _static = 0;

        internal int Total => _field + Property + _static + _elements[0] + _queue.Max();

        private int Property { get; set; }

        internal async Task AddAsync(string memory)
        {
            await Task.Yield();
            switch (memory)
            {
                case "field": _field++; break;
                case "property": Property++; break;
                case "static": _static++; break;
                case "element": _elements[0]++; break;
                default: _queue.Enqueue(2); break;
            }
        }

        internal Task AddLockedAsync()
        {
            lock (_queue)
            {
                _field++;
                _queue.Enqueue(0);
            }

            return Task.CompletedTask;
        }
    }
}
