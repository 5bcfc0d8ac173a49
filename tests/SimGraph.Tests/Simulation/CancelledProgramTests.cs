using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>Tests programs that end with an <see cref="OperationCanceledException"/>.</summary>
public sealed class CancelledProgramTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    [Fact]
    public void Cancellation_after_a_stop_request_is_a_normal_exit()
    {
        ProcessExit? exit = null;
        RunResult result = Worlds.Run(1, async (world, harness) =>
        {
            Machine machine = world.AddMachine("m", new MachineOptions());
            Incarnation process = machine.Boot((platform, stop) => platform.Clock.DelayAsync(Hour, stop));
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
            await machine.StopAsync(Worlds.StopTimeout);
            exit = await process.Exited;
        });

        Assert.Null(result.Violation);
        Assert.Equal(new ProcessExit(ProcessExitKind.Returned), exit);
    }

    [Fact]
    public void A_timer_left_by_a_cancelled_program_is_still_a_leak()
    {
        RunResult result = Worlds.Run(1, async (world, harness) =>
        {
            Machine machine = world.AddMachine("m", new MachineOptions());
            machine.Boot((platform, stop) =>
            {
                _ = platform.Clock.CreateTimer(static _ => { }, null, Hour, Timeout.InfiniteTimeSpan);
                return platform.Clock.DelayAsync(Hour, stop);
            });
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
            await machine.StopAsync(Worlds.StopTimeout);
        });

        Assert.Equal("leak.outlived-stop", result.Violation?.Name);
    }

    [Fact]
    public void Cancellation_without_a_stop_request_is_a_failure()
    {
        RunResult result = Worlds.Run(1, async (world, _) =>
        {
            Machine machine = world.AddMachine("m", new MachineOptions());
            await machine.Boot((_, _) => throw new OperationCanceledException()).Exited;
        });

        Assert.Equal((ViolationClass.Unhandled, "unhandled.OperationCanceledException"), (result.Violation!.Class, result.Violation.Name));
    }
}
