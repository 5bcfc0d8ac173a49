using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel;

/// <summary>Checks "no task outlives Stop" when the program of a process has returned.</summary>
internal static class GracefulExit
{
    private const int ListedMax = 10;

    /// <summary>Fails the run if the process has lost an exception, or leaves anything alive.</summary>
    public static void Check(Incarnation process)
    {
        (World world, Machine machine) = (process.World, process.Machine);
        process.Services.Check();
        foreach ((Exception exception, SimulatedTask owner) in process.AsyncMethods.Unobserved())
        {
            world.ReportUnobserved(owner, exception);
        }

        // A scenario is not stopped: its end is the end of the run, and it may abandon its own waits.
        bool isHarness = machine == world.Harness;
        if (process.Ledger.Count > 0 || (!isHarness && process.AsyncMethods.Waiting().Count > 0))
        {
            machine.Fail(
                isHarness ? ViolationClass.Harness : ViolationClass.Leak,
                "leak.outlived-stop",
                $"{machine.Name} stopped, but still alive: {DescribeAlive(process)}");
        }
    }

    /// <summary>Lists the resources in the ledger, and then the async methods that wait, innermost first.</summary>
    public static string DescribeAlive(Incarnation process)
    {
        // A method gets its task when it first waits, so a callee is older than its caller.
        IReadOnlyList<WaitingMethod> methods = process.AsyncMethods.Waiting();
        return string.Join("; ", Shortened(process.Ledger.Snapshot()).Concat(Shortened(methods)));
    }

    private static IEnumerable<string?> Shortened(IReadOnlyList<object> items)
    {
        IEnumerable<string?> listed = items.Take(ListedMax).Select(static item => item.ToString());
        return items.Count > ListedMax ? listed.Append($"and {items.Count - ListedMax} more") : listed;
    }
}
