using System.Diagnostics;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>When two runs of a seed differ, the report names the first differing event and the code that emitted it.</summary>
public sealed class RunComparisonTests
{
    private static int _runs;

    [Fact]
    public void Iteration_in_identity_hash_order_is_located_at_the_first_differing_event()
    {
        Violation violation = Explain(EmitInHashOrderAsync);
        AssertNamed(violation, nameof(EmitInHashOrderAsync), "n1 Client");
    }

    [Fact]
    public void A_real_clock_is_located_at_the_first_differing_event()
    {
        Violation violation = Explain(EmitRealTimeAsync);
        AssertNamed(violation, nameof(EmitRealTimeAsync), "n1 Client");
    }

    [Fact]
    public void Static_state_shared_between_runs_is_located_at_the_first_differing_event()
    {
        Violation violation = Explain(EmitRunCountAsync);
        AssertNamed(violation, nameof(EmitRunCountAsync), "n1 Client");
    }

    [Fact]
    public void A_pool_thread_is_found_at_once()
    {
        RunResult result = Scenario(static async (_, _, _) => await Parallel.ForAsync(0, 1, static (_, _) => ValueTask.CompletedTask))
            .Run(new ScenarioRequest { Seed = 1 }).Result;
        Assert.Equal("nondeterminism.escape", result.Violation?.Name);
        Assert.Contains(
            "Parallel.ForAsync runs code on the thread pool: RunComparisonTests.cs:", result.Violation!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Both_sides_of_the_difference_have_their_stacks()
    {
        // Odd and even runs take different paths, so four consecutive runs take each path twice.
        Violation violation = Explain(
            static (machine, _, _) => Interlocked.Increment(ref _runs) % 2 == 0 ? EvenAsync(machine) : OddAsync(machine));
        Assert.Contains($"{nameof(RunComparisonTests)}.{nameof(EvenAsync)}", violation.Message, StringComparison.Ordinal);
        Assert.Contains($"{nameof(RunComparisonTests)}.{nameof(OddAsync)}", violation.Message, StringComparison.Ordinal);
    }

    private static Task EvenAsync(Machine machine)
    {
        EmitNumber(machine, 2);
        return Task.CompletedTask;
    }

    private static Task OddAsync(Machine machine)
    {
        EmitNumber(machine, 1);
        return Task.CompletedTask;
    }

    private static async Task EmitInHashOrderAsync(Machine machine, IPlatform platform, CancellationToken stop)
    {
        var table = new HashSet<object>();
        var numbers = new Dictionary<object, int>(ReferenceEqualityComparer.Instance);
        for (int i = 0; i < 100; i++)
        {
            object item = new();
            table.Add(item);
            numbers.Add(item, i);
        }

        await Task.Yield();
        object[] buckets = [.. table.OrderBy(static item => System.Runtime.CompilerServices.RuntimeHelpers.GetHashCode(item))];
        Array.ForEach(buckets, item => EmitNumber(machine, numbers[item]));
    }

    private static async Task EmitRealTimeAsync(Machine machine, IPlatform platform, CancellationToken stop)
    {
        EmitNumber(machine, 1);
        await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), stop);
        EmitNumber(machine, Stopwatch.GetTimestamp());
    }

    private static async Task EmitRunCountAsync(Machine machine, IPlatform platform, CancellationToken stop)
    {
        await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), stop);
        EmitNumber(machine, Interlocked.Increment(ref _runs));
    }

    private static void EmitNumber(Machine machine, long number) => machine.World.Trace.Emit(TraceKind.Client, machine, number);

    private static void AssertNamed(Violation violation, string method, string what)
    {
        Assert.Equal((ViolationClass.Nondeterminism, "nondeterminism.run-twice"), (violation.Class, violation.Name));
        Assert.Contains($"{nameof(RunComparisonTests)}.{method} (RunComparisonTests.cs:", violation.Message, StringComparison.Ordinal);
        Assert.Contains($", {what} ", violation.Message, StringComparison.Ordinal);
        Assert.Contains(" in main", violation.Message, StringComparison.Ordinal);
    }

    private static Violation Explain(Func<Machine, IPlatform, CancellationToken, Task> program)
    {
        ExplorationScenario scenario = Scenario(program);
        var request = new ScenarioRequest { Seed = 1 };
        RunResult first = scenario.Run(request).Result;
        RunResult second = scenario.Run(request).Result;
        Assert.NotEqual(first.Hash, second.Hash);
        return RunComparison.Explain(scenario, request, first, second);
    }

    private static ExplorationScenario Scenario(Func<Machine, IPlatform, CancellationToken, Task> program) => new(
        "unsound", async (world, _) =>
    {
        Machine machine = world.AddMachine("n1", new MachineOptions());
        await machine.Boot((platform, stop) => program(machine, platform, stop)).Exited;
    });
}
