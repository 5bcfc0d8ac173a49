namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>The names on which the patcher, the runs and the commands agree. The patcher compiles this file too.</summary>
internal static class PatchedFiles
{
    /// <summary>The class that the patcher adds to the core library.</summary>
    public const string HookType = "System.SimulationHook";

    /// <summary>
    /// Its thread-static field with the detours of a run. It exists if the project has the package SimGraph.Interception.
    /// </summary>
    public const string RunField = "Run";

    /// <summary>Its thread-static field with the detours of a schedule. It exists if the project has the package SimGraph.Coyote.</summary>
    public const string ScheduleField = "Schedule";

    /// <summary>Follows the name of such a field in that of a constant, which lists the classes of its detours.</summary>
    public const string ClassesSuffix = "Classes";

    /// <summary>
    /// A class of the core library whose static field <see cref="RunField"/> has the same detours for all threads. Its static constructor
    /// starts that of <see cref="RunType"/>, which fills the field.
    /// </summary>
    public const string AlwaysType = "System.SimulationHookOfProcess";

    /// <summary>The class of a run in the package SimGraph.Interception.</summary>
    public const string RunType = "SimGraph.Simulation.Interception.InterceptedRun";

    /// <summary>The class that the patcher adds to each assembly that it rewrites.</summary>
    public const string BridgeType = "<SimGraph>";

    /// <summary>A field of that class. It exists if each simulated process has its own static fields of the assembly.</summary>
    public const string StaticsMark = "HasStaticsPerProcess";

    /// <summary>The class whose static constructor is the module initializer of a rewritten assembly.</summary>
    public const string ModuleInitializerType = "<ModuleInitializer>";

    /// <summary>A field of the bridge in the test assembly.</summary>
    public const string TestsMark = "IsOfTests";

    /// <summary>The field of the hooks' class that counts the runs in progress. While it is 0, rewritten code calls no hook.</summary>
    public const string RunsField = "Runs";

    /// <summary>Its field that counts the runs which want to hear of accesses to memory.</summary>
    public const string WatchersField = "Watchers";

    /// <summary>The constant of a bridge that lists the methods and catch blocks of code under test.</summary>
    public const string CodeTable = "Code";

    /// <summary>The options in the runtimeconfig.json that name the shared assemblies, and the packages under test.</summary>
    public const string SharedOption = "SimGraph.SharedAssemblies", UnderTestOption = "SimGraph.CodeUnderTest";

    /// <summary>The folder in a project's output. It has one subfolder for each runtime identifier, such as <c>linux-x64</c>.</summary>
    public const string Folder = "simgraph-runtime";

    /// <summary>The folder in a project's output that has the copies which Coyote runs.</summary>
    public const string CoyoteFolder = "coyote-rewritten";

    /// <summary>The file in a subfolder of <see cref="Folder"/> that lists its files for <c>dotnet exec --additional-deps</c>.</summary>
    public const string Dependencies = "runtime.deps.json";

    /// <summary>
    /// The file in the folder that lists the assemblies of the output. A line begins with + if the assembly is rewritten.
    /// </summary>
    public const string Assemblies = "assemblies.txt";

    /// <summary>The file in the folder with a line for each referenced project: its file, <c>|</c> and its assembly.</summary>
    public const string Projects = "projects.txt";

    /// <summary>The subfolder in which runs keep the rewritten assemblies of built programs.</summary>
    public const string ProgramsFolder = "programs";

    /// <summary>The folder, beside the patched core library, with the copy of the patcher that rewrites what a run loads.</summary>
    public const string PatcherFolder = "patcher";

    /// <summary>Reads a list of names that the build has put into the runtimeconfig.json.</summary>
    public static HashSet<string> NamesIn(string option) => new(
        $"{AppContext.GetData(option)}".Split([',', ';'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries),
        StringComparer.OrdinalIgnoreCase);

    /// <summary>Changes whenever the test project asks for another rewriting of an assembly.</summary>
    public static string RoleOf(string assembly) =>
        $"{NamesIn(SharedOption).Contains(assembly)} {NamesIn(UnderTestOption).Contains(assembly)}";

    /// <summary>The name of the field of the bridge that is true once code outside all runs has assigned a static field.</summary>
    public static string AssignmentMarkOf(string type, string field) => $"{type.Replace('/', '+')}::{field}";

    /// <summary>The name of the field in which the compiler keeps the value of a property.</summary>
    public static string FieldOfProperty(string property) => $"<{property}>k__BackingField";

    /// <summary>Whether a class only has the compiler's constants and cached delegates, which all processes can share.</summary>
    public static bool IsOfCompiler(string className) =>
        className.StartsWith("<>", StringComparison.Ordinal) || className.StartsWith("<PrivateImpl", StringComparison.Ordinal)
        || className == BridgeType;

    /// <summary>Whether a file is an assembly of the simulator, or of its database. The checks are part of a service.</summary>
    public static bool IsOfSimGraph(string file) =>
        file.StartsWith("SimGraph.", StringComparison.OrdinalIgnoreCase) && file != "SimGraph.Checks.dll";

    /// <summary>Identifies a static field within its class (FNV-1a).</summary>
    public static long HashOf(string field) =>
        (long)field.Aggregate(0xCBF29CE484222325, static (hash, next) => (hash ^ next) * 0x100000001B3);
}
