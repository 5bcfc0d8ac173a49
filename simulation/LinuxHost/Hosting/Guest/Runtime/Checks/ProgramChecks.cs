using System.Globalization;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Checks;

/// <summary>Evaluates the calls that programs make to the package SimGraph.Checks.</summary>
internal static class ProgramChecks
{
    /// <summary>Call before the first process starts: each one begins with a copy of the simulator's data.</summary>
    public static void Install() =>
        AppContext.SetData("SimGraph.Checks.Report", new Action<string, bool, string, string?, string?, int>(Report));

    private static void Report(string method, bool condition, string name, string? details, string? file, int line)
    {
        // Finalizers run at no particular moment of a run.
        if (Caller.Process is not { } process)
        {
            return;
        }

        string machine = process.Machine.Name;
        if (string.IsNullOrWhiteSpace(name) || name.AsSpan().ContainsAny('\r', '\n'))
        {
            End(process, ViolationClass.Harness, "hosted.check-name", $"{machine} calls Check.{method} without a name of one line");
        }
        else if (method == CheckMethods.Sometimes)
        {
            process.ReportProbe(probes => probes.Sometimes(condition, name));
        }
        else if (method == CheckMethods.Reachable)
        {
            process.ReportProbe(probes => probes.Reachable(name));
        }
        else if (condition)
        {
            process.Platform.Probes.Always(condition, name);
        }
        else
        {
            string values = string.IsNullOrEmpty(details) ? string.Empty : $": {details}";
            End(
                process, ViolationClass.Safety, name,
                string.Create(CultureInfo.InvariantCulture, $"'{name}' does not hold on {machine}{values}\n   in {file}:line {line}"),
                details);
        }
    }

    // The thread never continues, so the program can neither catch the failure nor act on its broken state.
    private static void End(HostedProcess process, ViolationClass kind, string name, string message, string? details = null)
    {
        process.Machine.World.Fail(
            new Violation(kind, name, message) { Machine = process.Machine.Name }.WithException(ExceptionText.TypeIn(details), details));
        process.WaitUntil(static () => false, "the run to end");
    }
}
