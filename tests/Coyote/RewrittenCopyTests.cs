using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Sockets;
using System.Reflection;
using Microsoft.Coyote.Rewriting;
using SimGraph.Coyote;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>How a test reaches the rewritten copy of its function, and what is refused there.</summary>
/// <remarks>A simulation here waits for a Coyote test, which must not have to wait for those of other classes.</remarks>
[Collection(typeof(RewrittenCopyTests))]
[CollectionDefinition(DisableParallelization = true)]
public sealed class RewrittenCopyTests(ITestOutputHelper output)
{
    [Fact]
    public void Only_the_function_runs_rewritten_code()
    {
        static bool IsRewritten() => RewritingEngine.IsAssemblyRewritten(typeof(RewrittenCopyTests).Assembly)
            || RewritingEngine.IsAssemblyRewritten(typeof(IPlatform).Assembly);
        int rewritten = 0;
        CoyoteTest.Run(_ => Task.FromResult(rewritten += IsRewritten() ? 1 : 0), Failures.Few);
        Assert.Equal(Failures.Few.Schedules, rewritten);
        Assert.False(IsRewritten());
    }

    [Fact]
    public void A_failure_names_a_captured_collection_that_has_grown()
    {
        ConcurrentBag<int> tickets = [];
        Assert.Contains("captures 'tickets', which keeps its items", Failures.Of(async _ =>
        {
            await Task.Run(() => tickets.Add(1));
            Assert.Single(tickets);
        }), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(3, DayOfWeek.Monday)]
    public void Captured_values_reach_the_function(int size, DayOfWeek day)
    {
        List<Setting> settings = [new(size, Mode.Fast)];
        Func<Setting, int> sizeOf = setting => setting.Size + size;
        string? seen = null;
        CoyoteTest.Run(_ => Task.FromResult(seen = $"{sizeOf(settings[0])} {settings[0].Mode} {day} {output is not null}"), Failures.Few);
        Assert.Equal("6 Fast Monday True", seen);
    }

    [Fact]
    public void A_value_that_cannot_be_copied_is_named()
    {
        HashSet<Setting> known = [new(1, Mode.Fast)];
        ArgumentException refusal = Assert.Throws<ArgumentException>(() => CoyoteTest.Run(_ => Task.FromResult(known.Count)));
        Assert.Contains("captures 'known'", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a real socket")]
    [InlineData("another process")]
    [InlineData("Thread.Interrupt")]
    [InlineData("ThreadPool.RegisterWaitForSingleObject")]
    public void A_call_is_refused_only_if_a_schedule_reaches_it(string subject)
    {
        static object? Use(string subject) => subject switch
        {
            "a real socket" => new Socket(SocketType.Stream, ProtocolType.Tcp),
            "another process" => Process.Start("dotnet", "--version"),
            "Thread.Interrupt" => Record.Exception(Thread.CurrentThread.Interrupt),
            "nothing" => null,
            _ => ThreadPool.RegisterWaitForSingleObject(new AutoResetEvent(false), static (_, _) => { }, null, 1, executeOnlyOnce: true),
        };
        CoyoteTest.Run(static _ => Task.FromResult(Use("nothing")), Failures.Few);
        string report = Failures.Of(_ => Task.FromResult(Use(subject)));
        Assert.Matches($@"(?s)cannot control {subject}\..*`simgraph test`.*{nameof(RewrittenCopyTests)}\.cs:line", report);
        Assert.DoesNotContain(subject == "a real socket" ? "process" : "socket", report.Split("   at ")[0], StringComparison.Ordinal);
    }

    [Fact]
    public void An_exit_fails_the_schedule_instead_of_ending_the_tests()
    {
        Assert.Contains("FailFast: 0", Failures.Of(static _ => Task.Run(static () => Environment.Exit(0))), StringComparison.Ordinal);
        Assert.Contains("torn", Failures.Of(static _ => Task.Run(static () => Environment.FailFast("torn"))), StringComparison.Ordinal);
    }

    [Fact]
    public void The_package_does_not_change_how_simulations_run()
    {
        DateTime seen = default;
        DateTime before = DateTime.UtcNow;
        new World(new WorldOptions { Seed = 1 }).Run((_, _) => Task.FromResult(seen = DateTime.UtcNow));
        Assert.InRange(seen, before - TimeSpan.FromDays(1), before + TimeSpan.FromDays(1));
    }

    [Fact]
    public void A_static_constructor_takes_no_steps() => CoyoteTest.Run(
        static async _ => Assert.Equal(2, (await Task.WhenAll(Task.Run(Table.Count), Task.Run(Table.Count))).Sum()), Failures.Few);

    [Fact]
    public void A_listener_on_every_address_is_reached() => CoyoteTest.Run(
        static async platform =>
        {
            await using IListener listener = await platform.Network.ListenAsync(new("0.0.0.0", 80), default);
            await using IConnection client = await platform.Network.ConnectAsync(new(platform.MachineName, 80), default);
            await using IConnection server = await listener.AcceptAsync(default);
            await client.WriteAsync(new byte[3], default);
            Assert.Equal(3, await server.ReadAsync(new byte[8], default));
        },
        Failures.Few);

    [Fact]
    public void A_simulation_in_the_same_process_changes_no_schedule()
    {
        static async Task RaceAsync(IPlatform platform)
        {
            int count = 0;
            await Task.WhenAll(Task.Run(() => count++), Task.Run(async () => await Task.Run(() => count++)));
            Assert.Equal(2, count);
        }

        string alone = Failures.Of(RaceAsync);
        string? beside = null;
        RunResult result = new World(new WorldOptions { Seed = 1 }).Run(async (_, platform) =>
        {
            // The simulator's process-wide hooks are on while its thread waits here.
            var other = new Thread(() => beside = Record.Exception(static () => CoyoteTest.Run(RaceAsync, Failures.Few))?.Message);
            other.UnsafeStart();
            other.Join();
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), default);
        });
        Assert.Null(result.Violation);
        Assert.Equal(StepsOf(alone), StepsOf(beside!));
    }

    // The tool calls every test while it looks for one. CoyoteReproTests would hang if this thread kept a process of the tool alive.
    [Fact]
    public void A_test_may_leave_a_foreground_thread_in_the_tool()
    {
        if (Assembly.GetEntryAssembly() != typeof(RewrittenCopyTests).Assembly)
        {
            new Thread(static () => new ManualResetEventSlim().Wait()).Start();
        }

        CoyoteTest.Run(static _ => Task.CompletedTask, Failures.Few);
    }

    [Fact]
    public void Options_are_checked() => Assert.Throws<ArgumentOutOfRangeException>(static () => new CoyoteTestOptions { Schedules = 0 });

    private static string StepsOf(string report) =>
        report[report.IndexOf("at shared memory", StringComparison.Ordinal)..report.IndexOf("To run this", StringComparison.Ordinal)];

    private enum Mode
    {
        Slow,
        Fast,
    }

    private sealed record Setting(int Size, Mode Mode);

    private static class Table
    {
        private static readonly ConcurrentDictionary<int, int> Rows = [];

        static Table() => Fill();

        internal static int Count() => Rows.Count;

        private static void Fill()
        {
            int[] keys = new int[20];
            Array.ForEach(keys, key => Rows.TryAdd(keys[key], key));
        }
    }
}
