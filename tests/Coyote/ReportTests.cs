using System.Collections.Concurrent;
using System.Diagnostics;
using SimGraph.Coyote;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>What a test says about its schedules, and whether a trace brings its failure back.</summary>
public sealed class ReportTests
{
    private const string Replay = "SIMGRAPH_COYOTE_REPLAY";
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);
    private static int[]? _table;
    private static SemaphoreSlim? _places;

    [Fact]
    public void A_wait_inside_a_library_is_reported_with_its_line()
    {
        string report = Failures.Of(static async platform =>
        {
            (object? gate, string? value, int made) = (null, null, 0);
            string Get() => LazyInitializer.EnsureInitialized(ref value, ref gate, () => $"{made++}");
            await Task.WhenAll(Task.Run(Get), Task.Run(Get));
        });
        Assert.Matches($"(?s)The schedule hangs.*{Failures.Above(3).Replace(":", ":line ", StringComparison.Ordinal)}", report);
    }

    [Fact]
    public void A_refusal_lists_the_calls_that_no_schedule_has_reached()
    {
        string report = Failures.Of(static async _ =>
        {
            await Task.Delay(1);
            Assert.NotEqual(Guid.Empty, Guid.NewGuid());
        });
        Assert.Contains($"Guid.NewGuid at {Failures.Above(2)}: use IPlatform.Random", report, StringComparison.Ordinal);
    }

    [Fact]
    public void The_read_of_a_lost_update_is_shown_however_long_ago_it_was()
    {
        string report = Failures.Of(static async platform =>
        {
            (int count, int noise) = (0, 0);
            int Sum() => Enumerable.Range(0, 20).Sum(_ => noise++);
            await Task.Run(() => count += Sum());
            Assert.Fail($"{count} {noise}");
        });
        Assert.Matches($@"(?s){Failures.Above(3)} +reads count.*   \.\.\..*writes count", report);
    }

    [Fact]
    public void A_static_semaphore_is_refused() =>
        Assert.Contains("in a static field", Failures.Of(static _ => (_places ??= new(2)).WaitAsync()), StringComparison.Ordinal);

    [Fact]
    public void A_periodic_timer_must_be_disposed()
    {
        string report = Failures.Of(static platform => Task.FromResult(platform.Clock.CreateTimer(static _ => { }, null, Hour, Hour)));
        Assert.Contains($"periodic timer from {Failures.Above(1)}", report, StringComparison.Ordinal);
    }

    [Fact]
    public void A_task_that_can_still_run_is_named()
    {
        string report = Failures.Of(static _ => Task.FromResult(Task.Run(static async () => await Task.Yield())));
        Assert.Contains($"Task.Run at {Failures.Above(1)} still runs", report, StringComparison.Ordinal);
    }

    [Fact]
    public void The_words_of_an_exception_do_not_change_its_class() => Assert.Equal(
        ViolationClass.Safety,
        Assert.Throws<SimulationFailedException>(static () => CoyoteTest.Run(static _ => throw new IOException("TestEnds: a liveness bug")))
            .Violation?.Class);

    [Fact, Trait("tier", "slow")]
    public async Task A_trace_replays_in_a_new_process_although_a_static_cache_is_empty()
    {
        string report = Failures.Of(static async platform =>
        {
            _table ??= [1, 2, 3];
            var queue = new ConcurrentQueue<int>(_table[..2]);
            void Take() => Assert.True(queue.IsEmpty || queue.TryDequeue(out _));
            await Task.WhenAll(Task.Run(Take), Task.Run(Take), Task.Run(Take));
        });
        if (Environment.GetEnvironmentVariable(Replay) is null)
        {
            Assert.DoesNotContain("on schedule 1 ", report, StringComparison.Ordinal);
            await RunAgainAsync(Replay, report.Split("simgraph repro \"")[1].Split('"')[0]);
        }
    }

    // The console belongs to the process, so a process of its own shows what a pass prints.
    [Fact]
    public async Task A_pass_says_if_no_threads_ran_concurrently()
    {
        CoyoteTest.Run(static async platform => await Task.Run(static () => Hour.Ticks), Failures.Few);
        if (Environment.GetEnvironmentVariable("SIMGRAPH_COYOTE_SEED") is null)
        {
            string output = await RunAgainAsync("SIMGRAPH_COYOTE_SEED", "1");
            Assert.Contains("No two threads ever ran concurrently", output, StringComparison.Ordinal);
        }
    }

    /// <summary>Runs the current test in a new process, where it must pass, and returns the output.</summary>
    private static async Task<string> RunAgainAsync(string variable, string value)
    {
        string method = $"{typeof(ReportTests).FullName}.{TestContext.Current.TestMethod!.MethodName}";
        using Process process = Process.Start(new ProcessStartInfo("dotnet", [typeof(ReportTests).Assembly.Location, "-method", method])
        {
            Environment = { [variable] = value },
            RedirectStandardOutput = true,
        })!;
        string output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.True(process.ExitCode == 0 && output.Contains("Total: 1,", StringComparison.Ordinal), output);
        return output;
    }
}
