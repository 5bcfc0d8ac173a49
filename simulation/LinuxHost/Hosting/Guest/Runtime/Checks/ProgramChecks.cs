using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Checks;

/// <summary>Receives the calls that programs make to the package SimGraph.Checks.</summary>
internal static class ProgramChecks
{
    /// <summary>Call before the first process starts: each one begins with a copy of the simulator's data.</summary>
    public static void Install()
    {
        AppContext.SetData(ServiceChecks.Entry, new Action<string, bool, string, string?, string?, int>(Report));
        AppContext.SetData(ServiceChecks.DrawEntry, static (string name) => Caller.Process?.Platform.Probes.Buggify(name) is true);
    }

    private static void Report(string method, bool condition, string name, string? details, string? file, int line)
    {
        // Finalizers run at no particular moment of a run.
        if (Caller.Process is not { } process)
        {
            return;
        }

        if (ServiceChecks.ViolationOf(process.Machine, method, condition, name, details, file, line) is { } violation)
        {
            // The thread never continues, so the program can neither catch the failure nor act on its broken state.
            process.Machine.World.Fail(violation);
            process.WaitUntil(static () => false, "the run to end");
        }

        process.ReportProbe(probes => ServiceChecks.Count(probes, method, condition, name));
    }
}
