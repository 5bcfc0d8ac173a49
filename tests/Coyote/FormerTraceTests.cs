using System.Collections.Concurrent;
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
    [Fact]
    public async Task A_trace_without_a_seed_replays()
    {
#if DEBUG
        Assert.Skip("The trace is that of a Release build.");
#endif
        Assert.Contains("Expected: 2", Failures.Of(RaceAsync, schedules: 500), StringComparison.Ordinal);
        if (Environment.GetEnvironmentVariable(Failures.Replay) is null)
        {
            await Failures.RunAgainAsync(Failures.Replay, Path.Join(AppContext.BaseDirectory, "WithoutSeed.trace"));
        }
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
