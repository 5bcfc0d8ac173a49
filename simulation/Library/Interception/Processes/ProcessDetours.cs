using System.Diagnostics;
using System.Reflection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Shows <c>Process</c> the simulated processes of the running machine, and no real one.</summary>
internal static class ProcessDetours
{
    private const string ProcessType = "System.Diagnostics.Process, System.Diagnostics.Process";

    private static InterceptedRun Run => InterceptedRun.Current;

    private static IEnumerable<ProcessTable.Entry> Visible => Run.Part<ProcessTable>().On(Run.Process.Machine);

    [Replaces("System.Environment", "get_ProcessId")]
    private static int GetId() => Run.Part<ProcessTable>().Of(Run.Process.Incarnation).Id;

    [Replaces("System.Diagnostics.ProcessManager, System.Diagnostics.Process", "IsProcessRunning")]
    private static bool IsRunning(int id) => Visible.Any(one => one.Id == id);

    [Replaces(ProcessType, "get_HasExited")]
    private static bool HasExited(Process process) => Find(process) is null;

    [Replaces(ProcessType, "get_StartTime")]
    private static DateTime GetStartTime(Process process) => Require(process).Start.UtcDateTime.ToLocalTime();

    // The real name depends on the runner of the tests. Two starts of one program have the same name.
    [Replaces(ProcessType, "get_ProcessName")]
    private static string GetName(Process process) => Require(process).Process switch
    {
        { Intercepted: SimulatedProcess { Build: { } build } } => $"{build.Entry.GetName().Name}",
        { Machine: var machine } => machine.Program?.Method == Run.Process.Machine.Program?.Method
            ? $"{Assembly.GetEntryAssembly()?.GetName().Name}" : machine.Name,
    };

    [Replaces(ProcessType, "ToString")]
    private static string Describe(Process process) => $"{typeof(Process)} ({(process.HasExited ? "ended" : process.ProcessName)})";

    [Replaces(ProcessType, "WaitForExitCore")]
    private static bool WaitForExit(Process process, int milliseconds)
    {
        Incarnation? awaited = Find(process)?.Process;
        bool HasEnded() => awaited is not { IsAlive: true };
        return Run.Waits.Wait("the end of a process", TimeSpan.FromMilliseconds(milliseconds), HasEnded, HasEnded);
    }

    [Replaces(ProcessType, "get_ProcessorAffinity")]
    private static nint GetAffinity() => (nint)(ulong.MaxValue >> Math.Max(0, 64 - Environment.ProcessorCount));

    [Replaces(ProcessType, "get_PriorityClass")]
    private static ProcessPriorityClass GetPriority() => ProcessPriorityClass.Normal;

    // The file of the real process tells a program where it is installed. Its other modules depend on the earlier tests.
    [Replaces(ProcessType, "get_MainModule")]
    private static ProcessModule GetMainModule() => InterceptedRun.Really(static () =>
    {
        using var real = Process.GetCurrentProcess();
        return real.MainModule!;
    });

    [Replaces(ProcessType, "get_Modules")]
    private static ProcessModuleCollection GetModules() => new([GetMainModule()]);

    [Replaces(ProcessType, "GetProcesses")]
    private static Process[] GetAll() => [.. Visible.Select(static one => Process.GetProcessById(one.Id))];

    [Replaces(ProcessType, "GetProcessesByName")]
    private static Process[] GetByName(string? name) =>
        Array.FindAll(GetAll(), one => string.IsNullOrEmpty(name) || one.ProcessName.Equals(name, StringComparison.OrdinalIgnoreCase));

    [Replaces(ProcessType, "Kill")]
    private static void Kill(Process process)
    {
        SimulatedProcess caller = Run.Process;
        if (Find(process)?.Process.Machine is { } machine && caller.IsRunning)
        {
            (machine == Run.World.Harness ? throw Run.Refuse("kills the process of the scenario", "kill a machine") : machine).Crash();
        }

        _ = caller.Program;
    }

    // An object from outside the run stands for the real process, in whose place the running one is.
    private static ProcessTable.Entry? Find(Process process)
    {
        int id = process.Id == InterceptedRun.Really(static () => Environment.ProcessId) ? GetId() : process.Id;
        return Visible.FirstOrDefault(one => one.Id == id);
    }

    private static ProcessTable.Entry Require(Process process) =>
        Find(process) ?? throw new InvalidOperationException("Process has exited, so the requested information is not available.");
}
