using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Storage;

/// <summary>Waits for specific moments on a machine that runs a workload.</summary>
internal static class Moments
{
    /// <summary>
    /// Waits until an operation is about to take effect and the workload's expectation differs from the adopted one, or until the program
    /// ends. The wait ends earlier once <see cref="Simulation.Disk.SimulatedDisk.Changes"/> has reached the limit.
    /// </summary>
    public static async Task<CrashPoint> WhenCertainAsync(
        WorldSeries worlds, Machine machine, IStorageWorkload workload, object adopted, long changesMax)
    {
        CrashPoint? point = null;
        int operations = 0;
        await WhenAsync(machine, () =>
        {
            operations++;
            if (point is null && (!ReferenceEquals(workload.CaptureExpectation(), adopted) || machine.Disk.Changes >= changesMax))
            {
                point = worlds.Capture(operations, machine, workload.CaptureExpectation());
            }

            return point is not null;
        });
        return point ?? worlds.Capture(operations, machine, workload.CaptureExpectation());
    }

    /// <summary>Waits until the condition holds as an operation is about to take effect, or until the machine's program ends.</summary>
    public static async Task WhenAsync(Machine machine, Func<bool> condition)
    {
        var moment = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Incarnation process = machine.Process!;
        machine.Disk.OperationLanding = () =>
        {
            if (condition())
            {
                moment.TrySetResult();
            }
        };
        process.Exited.GetAwaiter().UnsafeOnCompleted(() => moment.TrySetResult());
        await moment.Task;
        machine.Disk.OperationLanding = null;
    }
}
