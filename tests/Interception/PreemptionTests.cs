using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Interception;

public sealed class PreemptionTests
{
    private const int Seeds = 100;

    public static TheoryData<Type> Races => new(
        from type in (Type[])[typeof(FlagBeforeLock), typeof(CounterAfterCheck), typeof(LazyWorker), typeof(ActAfterRelease)]
        select NightlyAttribute.MarkIf(type != typeof(FlagBeforeLock), "interception", new TheoryDataRow<Type>(type)));

    [Theory]
    [MemberData(nameof(Races))]
    public void A_stop_that_races_with_a_call_fails_with_the_line_of_one_preemption(Type component)
    {
        string report = Assert.Throws<SimulationFailedException>(() => CheckStop(component, isRepaired: false)).Message;

        Assert.Contains("stop.outlived", report, StringComparison.Ordinal);
        Assert.Matches($@"a thread is preempted in {component.Name}\.Submit \(RacingStops\.cs:\d+\), (before|after) ", report);
        Assert.True(Regex.Count(report, "is preempted|earlier preemption") == 1, report);
    }

    [Theory]
    [MemberData(nameof(Races))]
    public void Its_repair_passes(Type component) => VerdictOnly.Run(plans: 500, () => CheckStop(component, isRepaired: true));

    [Fact]
    public void A_crash_does_not_tear_a_transaction_under_a_lock_of_the_scenario()
    {
        long preemptions = 0;
        for (ulong seed = 1; seed <= 60; seed++)
        {
            preemptions += Runs.Passing(
                static async (world, _) =>
                {
                    (object gate, int[] accounts, TaskCompletionSource begun) = (new(), new int[2], new());
                    Machine bank = world.AddMachine("bank", new());
                    bank.Boot((_, stop) =>
                    {
                        lock (gate)
                        {
                            Interlocked.Decrement(ref accounts[0]);
                            begun.SetResult();
                            Interlocked.Increment(ref accounts[1]);
                        }

                        return Task.Delay(Timeout.Infinite, stop);
                    });
                    await begun.Task;
                    bank.Crash();
                    Assert.Equal(0, accounts.Sum());
                },
                seed).Preemptions;
        }

        Assert.NotEqual(0, preemptions);
    }

    [Fact]
    public void A_loop_that_is_preempted_after_its_last_signal_is_no_leak() =>
        VerdictOnly.Run(Seeds, static () => StopTest.Run(static _ => new SignallingLoop()));

    [Fact]
    public void Some_runs_lose_an_update_and_many_have_no_preemption()
    {
        RunResult[] runs = RunAll(LoseUpdateAsync);

        Assert.Contains(runs, static run => run.Violation is not null);
        Assert.InRange(runs.Count(static run => run.Preemptions == 0), Seeds / 3, Seeds - 1);
    }

    [Fact]
    public void The_scenario_itself_is_never_preempted() => Assert.All(
        Enumerable.Range(1, Seeds), static seed => Runs.Passing(static (_, harness) => LoseUpdateAsync(harness), (ulong)seed));

    [Fact]
    public void Stalls_keep_short_timeouts_and_exact_times() => PassesWithPreemptions(static async _ =>
    {
        (var items, long start) = (new ConcurrentQueue<int>(), Stopwatch.GetTimestamp());
        async Task ProduceAsync()
        {
            for (int round = 0; round < 10; round++)
            {
                await Task.Run(() => Enumerable.Range(0, 10).ToList().ForEach(one => items.Enqueue(one)))
                    .WaitAsync(TimeSpan.FromMilliseconds(1));
                await Task.Delay(1);
            }
        }

        await Task.WhenAll(ProduceAsync(), ProduceAsync());
        Assert.Equal(TimeSpan.FromMilliseconds(10), Stopwatch.GetElapsedTime(start));
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_spin_lock_lets_its_preempted_holder_continue(bool yields) => PassesWithPreemptions(async _ =>
    {
        (int held, long start) = (0, Stopwatch.GetTimestamp());
        await ThriceAsync(Task.Factory, () =>
        {
            while (Interlocked.Exchange(ref held, 1) == 1 && (!yields || Thread.Yield()))
            {
            }

            Volatile.Write(ref held, 0);
        });
        Assert.Equal(TimeSpan.Zero, Stopwatch.GetElapsedTime(start));
    });

    [Fact]
    public void The_tasks_of_an_exclusive_scheduler_do_not_overlap() => PassesWithPreemptions(static async _ =>
    {
        int count = 0;
        var exclusive = new TaskFactory(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler);
        await ThriceAsync(exclusive, () => Volatile.Write(ref count, Volatile.Read(ref count) + 1));
        Assert.Equal(3, count);
    });

    [Fact]
    public void A_trace_does_not_change_the_preemptions() => Assert.All(Enumerable.Range(1, Seeds / 4), static seed =>
    {
        static Task LogAsync(ILogger log, ConcurrentQueue<int> items) => ThriceAsync(
            Task.Factory, () => log.Log(LogLevel.Information, default, items, null, static (state, _) => $"{state.Count} {state.IsEmpty}"));
        ulong HashOf(WorldOptions options) =>
            new World(options).Run(Runs.OnMachine(platform => LogAsync(platform.Logging.CreateLogger("log"), []))).Hash;

        Assert.Equal(HashOf(new() { Seed = (ulong)seed }), HashOf(new() { Seed = (ulong)seed, TraceListener = static _ => { } }));
    });

    [Fact]
    public void A_recording_repeats_its_preemptions_and_one_without_their_choice_has_none()
    {
        var scenario = new FunctionScenario("race", Runs.OnMachine(LoseUpdateAsync), new());
        var request = new ScenarioRequest { Seed = RunAll(LoseUpdateAsync).First(static run => run.Violation is not null).Seed };
        RunArtifact with = RunRecorder.Record(scenario, request, out _);
        RunArtifact without = RunRecorder.Record(
            scenario, request with { Choices = FixedSites.Of(request.Seed, (PreemptionSites.OfRun, FixedAnswer.Least)) }, out _);

        // The first choice orders the scenario's own task, and the second is that of the preemptions.
        var older = new ChoiceRecording();
        foreach (int position in Enumerable.Range(0, without.Choices.Count).Except([1]))
        {
            older.Add(without.Choices.ValueAt(position), without.Choices.QuestionAt(position));
        }

        RunResult again = Replay.Run(scenario, with, request).Outcome.Result;
        RunResult ofOlder = Replay.Run(scenario, without with { Choices = older }, request).Outcome.Result;
        Assert.Equal((with.Hash, with.Violation!.Name), (again.Hash, again.Violation?.Name));
        Assert.Equal((without.Hash, null), (ofOlder.Hash, ofOlder.Violation));
    }

    private static void CheckStop(Type component, bool isRepaired) => StopTest.Run(
        _ => (IRacingStop)Activator.CreateInstance(component, [isRepaired])!,
        new() { Call = static (service, token) => Task.Run(service.Submit, token) });

    private static async Task LoseUpdateAsync(IPlatform platform)
    {
        var counts = new ConcurrentDictionary<string, int> { ["key"] = 0 };
        await ThriceAsync(Task.Factory, () => counts["key"]++);
        Assert.Equal(3, counts["key"]);
    }

    private static Task ThriceAsync(TaskFactory tasks, Action work) =>
        Task.WhenAll(Enumerable.Range(0, 3).Select(_ => tasks.StartNew(work, default, default, tasks.Scheduler ?? TaskScheduler.Default)));

    private static RunResult[] RunAll(Func<IPlatform, Task> program) =>
        [.. Enumerable.Range(1, Seeds).Select(seed => Runs.Of(program, (ulong)seed))];

    private static void PassesWithPreemptions(Func<IPlatform, Task> program)
    {
        RunResult[] runs = RunAll(program);
        Assert.All(runs, static run => Assert.True(run.Violation is null, run.Violation?.Message));
        Assert.Contains(runs, static run => run.Preemptions > 0);
    }
}
