using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>A stop property and a scenario judge the same program alike.</summary>
public sealed class StopRuleTests
{
    private const string Option = nameof(MachineOptions.AllowsCancelledLoops);

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_cancelled_loop_fails_unless_the_option_accepts_it(bool isScenario)
    {
        static Task RunAsync(IPlatform platform, CancellationToken stop) => ForgetLoopAsync(platform, leakPercent: 0, stop);

        Assert.Matches($"(?s)LoopAsync.*only ends.*{Option}", FailureOf(RunAsync, isScenario, allowsLoops: false));
        Assert.Null(FailureOf(RunAsync, isScenario, allowsLoops: true));
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public void A_cancelled_loop_hides_no_work_that_continues_in_a_later_run(bool isScenario, bool allowsLoops)
    {
        string? failure = FailureOf(static (platform, stop) => ForgetLoopAsync(platform, leakPercent: 10, stop), isScenario, allowsLoops);

        Assert.Contains(nameof(ContinueAsync), failure, StringComparison.Ordinal);
        Assert.DoesNotContain(Option, failure, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_timeout_that_has_lost_is_no_leak(bool isScenario) => Assert.Null(FailureOf(
        static (platform, _) => Task.WhenAny(
            Task.Delay(Second, platform.Clock, CancellationToken.None), Task.Delay(500 * Second, platform.Clock, CancellationToken.None)),
        isScenario, allowsLoops: false));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Work_that_the_stop_starts_and_does_not_await_fails(bool isScenario) => Assert.Contains(
        "Task.Run of",
        FailureOf(
            static async (platform, stop) =>
            {
                await Worlds.UntilStoppedAsync(stop);
                _ = Task.Run(static () => { }, CancellationToken.None);
            },
            isScenario, allowsLoops: false),
        StringComparison.Ordinal);

    [Fact]
    public void A_load_that_its_first_caller_leaves_to_the_program_is_no_orphan() => Assert.Null(FailureOf(
        static async (platform, _) =>
        {
            async Task LoadAsync()
            {
                await Task.Delay(Second, platform.Clock, CancellationToken.None);
                await Task.Delay(2 * Second, platform.Clock, CancellationToken.None);
            }

            Task? load = null;
            await using var callers = new TaskScope(platform.Tasks, "callers");
            callers.Run("impatient", token => Task.WhenAny(load = LoadAsync(), Task.Delay(Second / 2, platform.Clock, token)));
            await Task.Delay(2 * Second, platform.Clock, CancellationToken.None);
            await load!;
        },
        isScenario: true, allowsLoops: false));

    private static async Task ForgetLoopAsync(IPlatform platform, int leakPercent, CancellationToken stop)
    {
        using var cancel = new CancellationTokenSource();
        _ = LoopAsync(platform, cancel.Token);
        _ = platform.Random.Get("leak").Next(100) >= 100 - leakPercent ? ContinueAsync() : null;
        await Worlds.UntilStoppedAsync(stop);
        cancel.Cancel();
    }

    private static async Task LoopAsync(IPlatform platform, CancellationToken cancellation)
    {
        while (true)
        {
            await Task.Delay(3600 * Second, platform.Clock, cancellation);
        }
    }

    private static async Task ContinueAsync() => await new TaskCompletionSource().Task;

    private static string? FailureOf(Func<IPlatform, CancellationToken, Task> program, bool isScenario, bool allowsLoops)
    {
        async Task PlayAsync(World world, IPlatform harness)
        {
            Machine machine = world.AddMachine("server", new MachineOptions { AllowsCancelledLoops = allowsLoops });
            machine.Boot(program);
            await Task.Delay(Second, harness.Clock, CancellationToken.None);
            await machine.StopAsync(Worlds.StopTimeout);
        }

        Action test = isScenario
            ? () => SimulationTest.Run(PlayAsync, options: new() { Seeds = 60, RepeatsInNewProcess = false })
            : () => VerdictOnly.Run(60, () => StopTest.Run(program, new() { AllowsCancelledLoops = allowsLoops }));
        return Record.Exception(test) is { } failure ? Assert.IsType<SimulationFailedException>(failure).Message : null;
    }
}
