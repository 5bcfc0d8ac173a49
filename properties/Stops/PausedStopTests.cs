using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>A process that is paused while a scope stops cannot end its tasks, so the pause alone must not cause a timeout.</summary>
public sealed class PausedStopTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);

    [Theory]
    [InlineData(10, false, 10.95)]
    [InlineData(1000, true, 12.05)]
    public void After_a_pause_the_tasks_get_half_of_the_timeout(int steps, bool timesOut, double endSeconds)
    {
        Exception? failure = null;
        TimeSpan end = default;
        RunResult result = Worlds.Run(1, async (world, harness) =>
        {
            Machine machine = world.AddMachine("m", new MachineOptions());
            machine.Boot(async (platform, _) =>
            {
                var scope = new TaskScope(platform.Tasks, "program");
                scope.Run("slow", async _ =>
                {
                    for (int step = 0; step < steps; step++)
                    {
                        await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(100), CancellationToken.None);
                    }
                });
                failure = await Record.ExceptionAsync(() => scope.StopAsync(Timeout));
                end = world.Now;
                await scope.StopAsync(TimeSpan.FromHours(1));
            });
            await harness.Clock.DelayAsync(TimeSpan.FromMilliseconds(50), CancellationToken.None);
            machine.Pause();
            await harness.Clock.DelayAsync(Pause, CancellationToken.None);
            machine.Resume();
            await harness.Clock.DelayAsync(TimeSpan.FromHours(1), CancellationToken.None);
        });

        Assert.Null(result.Violation);
        Assert.Equal(timesOut, failure is StopTimeoutException);
        Assert.Equal(endSeconds, end.TotalSeconds, precision: 3);
    }
}
