namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>The names on which the patcher, the runs and the commands agree. The patcher compiles this file too.</summary>
internal static class PatchedFiles
{
    public const string HookType = "System.SimulationHook";

    /// <summary>The hook of simulated runs. It exists if the project has the package SimGraph.Interception.</summary>
    public const string HookField = "Call";

    /// <summary>The hook of Coyote's schedules. It exists if the project has the package SimGraph.Coyote.</summary>
    public const string ScheduleField = "Schedule";

    /// <summary>The folder in a project's output. It has one subfolder for each runtime identifier, such as <c>linux-x64</c>.</summary>
    public const string Folder = "simgraph-runtime";

    /// <summary>The file in such a subfolder that lists its files for the option <c>--additional-deps</c> of <c>dotnet exec</c>.</summary>
    public const string Dependencies = "runtime.deps.json";
}
