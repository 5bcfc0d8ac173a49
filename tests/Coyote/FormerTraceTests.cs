using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using Xunit;

#pragma warning disable VSTHRD002, VSTHRD011, RS0030 // The trace has the steps of exactly these calls.

namespace SimGraph.Tests.CoyotePackage;

/// <summary>A trace without a seed still replays. No current program writes one, so the scenario and its trace must not change.</summary>
public sealed class FormerTraceTests
{
    private static readonly string Recorded = Path.Join(AppContext.BaseDirectory, "WithoutSeed.trace");

    [Fact]
    public async Task A_trace_without_a_seed_replays()
    {
#if DEBUG
        Assert.Skip("The trace is that of a Release build.");
#endif
        Assert.Contains("Expected: 2", Failures.Of(RaceAsync, schedules: 500), StringComparison.Ordinal);
        if (Environment.GetEnvironmentVariable(Failures.Replay) is null)
        {
            await Failures.RunAgainAsync(Failures.Replay, Recorded);
        }
    }

    [Fact]
    public async Task A_trace_without_a_seed_replays_beside_the_real_threads_of_a_parallel_query()
    {
        Assert.Contains("Actual:   3", Failures.Of(static _ => SumInParallelAsync(expected: 0)), StringComparison.Ordinal);
        await ReplayWithoutStepsAsync();
    }

    [Fact]
    public async Task A_trace_that_lacks_the_steps_of_real_threads_does_not_pass()
    {
        if (Environment.GetEnvironmentVariable(Failures.Replay) is not null)
        {
            Assert.Contains("Run the test again", Failures.Of(static _ => SumInParallelAsync(expected: 3)), StringComparison.Ordinal);
        }

        await ReplayWithoutStepsAsync();
    }

    // Coyote chooses the steps that a trace lacks.
    private static async Task ReplayWithoutStepsAsync([CallerMemberName] string test = "")
    {
        if (Environment.GetEnvironmentVariable(Failures.Replay) is null)
        {
            string recorded = await File.ReadAllTextAsync(Recorded, TestContext.Current.CancellationToken);
            string trace = $"{recorded[..recorded.IndexOf("\"Steps\"", StringComparison.Ordinal)]}\"Steps\": [] }}"
                .Replace(nameof(A_trace_without_a_seed_replays), test, StringComparison.Ordinal);
            string file = Path.Join(AppContext.BaseDirectory, $"{test}.trace");
            await File.WriteAllTextAsync(file, trace, TestContext.Current.CancellationToken);
            await Failures.RunAgainAsync(Failures.Replay, file);
        }
    }

    private static Task SumInParallelAsync(int expected)
    {
        int[] parts = new int[2];
        ParallelEnumerable.Range(0, 2).WithDegreeOfParallelism(2).ForAll(index => parts[index] = index + 1);
        Assert.Equal(expected, parts.Sum());
        return Task.CompletedTask;
    }

    private static async Task RaceAsync(IPlatform platform)
    {
        (int count, int atomic, object monitor, Lock gate) = (0, 0, new(), new());
        (var lazy, var map) = (new Lazy<int>(() => atomic), new ConcurrentDictionary<int, int>());
        var channel = Channel.CreateBounded<int>(1);
        using var place = new SemaphoreSlim(1);
        using var isOpen = new ManualResetEvent(false);
        async Task WorkAsync(CancellationToken token)
        {
            isOpen.WaitOne();
            lock (monitor)
            {
                using Lock.Scope held = gate.EnterScope();
                map.TryAdd(Interlocked.Increment(ref atomic), lazy.Value);
                Monitor.PulseAll(monitor);
            }

            await place.WaitAsync(token).ConfigureAwait(false);
            using (token.Register(static () => { }))
            {
                await channel.Writer.WriteAsync(Task.Run(() => map.Count).GetAwaiter().GetResult(), token).AsTask();
            }

            await Task.Run(place.Release);
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), token);
            count++;
        }

        await using var scope = new TaskScope(platform.Tasks, "test");
        var opener = new Thread(() => isOpen.Set());
        opener.Start();
        Task reader = Task.Run(async () =>
        {
            await foreach (int item in channel.Reader.ReadAllAsync())
            {
                Volatile.Read(ref atomic);
            }
        });
        await Task.WhenAll(scope.Run("first", WorkAsync).Completion, scope.Run("second", WorkAsync).Completion);
        channel.Writer.Complete();
        Task.WaitAll(reader, channel.Reader.Completion);
        opener.Join();
        Assert.Equal(2, count);
    }
}
