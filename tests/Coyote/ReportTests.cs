using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.Coyote.Runtime;
using SimGraph.Coyote;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>What a test says about its schedules, and whether a trace brings its failure back.</summary>
public sealed class ReportTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);
    private static int[]? _table;

    [Fact]
    public void A_secret_in_a_file_that_the_test_opens_is_hidden()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory();
        string file = Path.Join(folder.FullName, "payments.json");
        File.WriteAllText(file, """{ "ApiKey": "made4up2k8Lw" }""");

        string report = Failures.Of(_ => throw new IOException($"{File.ReadAllText(file).Split('"')[^2]} is refused"));
        folder.Delete(recursive: true);
        Assert.Contains("*** is refused", report, StringComparison.Ordinal);
    }

    [Fact]
    public void A_wait_for_a_thread_outside_the_test_is_reported_with_its_line()
    {
        object gate = new();
        lock (gate)
        {
            string report = Failures.Of(_ => Task.FromResult(Monitor.TryEnter(gate, Timeout.Infinite)));
            string place = Failures.Above(1).Replace(":", ":line ", StringComparison.Ordinal);
            Assert.Matches($"(?s)The schedule hangs.*simgraph test.*{place}", report);
        }
    }

    // That happens at any time with the locks of .NET's timers, which all threads of the process share.
    [Fact]
    public void A_lock_that_a_thread_outside_the_test_holds_for_a_moment_is_no_deadlock()
    {
        (Lock gate, StrongBox<Thread?> waiter) = (new(), new());
        using var isHeld = new ManualResetEventSlim();
        var holder = new Thread(() =>
        {
            using Lock.Scope held = gate.EnterScope();
            isHeld.Set();
            while (Volatile.Read(ref waiter.Value) is not { } thread || (thread.IsAlive && thread.ThreadState == ThreadState.Background))
            {
                Thread.Yield();
            }
        });
        holder.Start();
        isHeld.Wait(TestContext.Current.CancellationToken);
        CoyoteTest.Run(
            _ =>
            {
                // After the sleep, no other task can run, and this thread blocks only at the lock.
                Thread.Sleep(Hour);
                SchedulingPoint.Suppress();
                waiter.Value = Thread.CurrentThread;
                using Lock.Scope held = gate.EnterScope();
                SchedulingPoint.Resume();
                return Task.CompletedTask;
            },
            Failures.Few);

        // When simgraph only collects the tests, no schedule has run.
        waiter.Value ??= Thread.CurrentThread;
        holder.Join();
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
    public void Later_steps_do_not_push_a_lost_update_out_of_the_report()
    {
        string report = Failures.Of(static async _ =>
        {
            int count = 0;
            await Task.WhenAll(Task.Run(() => count++), Task.Run(() => count++));
            for (int round = 0; round < 30; round++)
            {
                await Task.Yield();
                Stream.Null.WriteByte(0);
            }

            Assert.Equal(2, count);
        });
        Assert.Matches(@"(?s)reads count.*reads count.*writes count.*writes count.*   \.\.\..*awaits", report);
    }

    [Fact]
    public void A_periodic_timer_must_be_disposed()
    {
        string report = Failures.Of(static platform => Task.FromResult(platform.Clock.CreateTimer(static _ => { }, null, Hour, Hour)));
        Assert.Contains($"a timer, set at {Failures.Above(1)}", report, StringComparison.Ordinal);
    }

    [Fact]
    public void A_task_that_can_still_run_is_named()
    {
        string report = Failures.Of(static _ => Task.FromResult(Task.Run(static async () => await Task.Yield())));
        Assert.Matches($"still alive: .* at {Failures.Above(1)}", report);
    }

    [Fact]
    public void A_deadlock_says_where_each_task_and_thread_waits()
    {
        string report = Failures.Of(static async _ =>
        {
            using var never = new SemaphoreSlim(0);
            void Block() => Assert.True(never.Wait(Timeout.Infinite));
            async Task WaitAsync() => await never.WaitAsync();
            await Task.WhenAll(Task.Run(Block), WaitAsync());
        });
        Assert.Matches($@"a thread, which waits in \S*ReportTests\S*\.Block at {Failures.Above(4)}", report);
        Assert.Matches($@"async method \S*\.WaitAsync, which waits at {Failures.Above(4)}", report);
        Assert.Matches($"async method .*, which waits at {Failures.Above(4)}", report);
    }

    [Fact]
    public void A_step_without_a_line_names_an_explicit_implementation()
    {
        string report = Failures.Of(static async _ =>
        {
            var counter = new Counter();
            void Add() => ((IProgress<int>)counter).Report(1);
            await Task.WhenAll(Task.Run(Add), Task.Run(Add));
            Assert.Equal(0, counter.Count);
        });
        Assert.Matches(@" Counter\.Report +writes", report);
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
            bool isHarmless = Random.Shared.Next(4) > 0; // Unseeded: the schedule seeds it.
            void Take() => Assert.True(queue.IsEmpty || queue.TryDequeue(out _) || isHarmless);
            await Task.WhenAll(Task.Run(Take), Task.Run(Take), Task.Run(Take));
        }, schedules: 500);
        if (Environment.GetEnvironmentVariable(Failures.Replay) is null)
        {
            Assert.DoesNotContain("on schedule 1 ", report, StringComparison.Ordinal);
            await Failures.RunAgainAsync(Failures.Replay, report.Split("simgraph repro \"")[1].Split('"')[0]);
        }
    }

    [Fact]
    public async Task A_pass_says_if_no_threads_ran_concurrently_but_not_on_the_console()
    {
        const string Caveat = "No two threads ever ran concurrently";
        CoyoteTest.Run(static async platform => await Task.Run(static () => Hour.Ticks), Failures.Few);
        Assert.Contains(Caveat, TestContext.Current.TestOutputHelper!.Output, StringComparison.Ordinal);

        // The console belongs to the process, so a process of its own shows what a pass prints there.
        if (Environment.GetEnvironmentVariable("SIMGRAPH_COYOTE_SEED") is null)
        {
            Assert.DoesNotContain(Caveat, await Failures.RunAgainAsync("SIMGRAPH_COYOTE_SEED", "1"), StringComparison.Ordinal);
        }
    }

    private sealed class Counter : IProgress<int>
    {
        private int _count;

        internal int Count => _count;

#line hidden
        void IProgress<int>.Report(int value) => _count += value;
#line default
    }
}
