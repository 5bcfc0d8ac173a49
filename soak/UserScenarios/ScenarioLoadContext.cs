using System.Reflection;
using System.Runtime.Loader;
using Microsoft.Extensions.Logging;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Soak.Startup;

namespace SimGraph.Soak.UserScenarios;

/// <summary>
/// Loads a user's assembly with its own dependencies. The simulator and the assemblies that it references are shared with this program.
/// </summary>
/// <param name="path">The assembly's path, as the user gave it.</param>
/// <param name="dependencies">Resolves the assembly's dependencies.</param>
internal sealed class ScenarioLoadContext(string path, AssemblyDependencyResolver dependencies) : AssemblyLoadContext(path)
{
    private readonly HashSet<string> _shared = FindShared(System.IO.Path.GetDirectoryName(System.IO.Path.GetFullPath(path))!);

    public string Path { get; } = path;

    protected override Assembly? Load(AssemblyName assemblyName) =>
        PatchedRuntime.IsLoaded && assemblyName.Name == PatchedRuntime.Package ? PatchedRuntime.PackageAssembly
        : !_shared.Contains(assemblyName.Name!) && dependencies.ResolveAssemblyToPath(assemblyName) is { } file ? LoadFromAssemblyPath(file)
        : null;

    protected override nint LoadUnmanagedDll(string unmanagedDllName) =>
        dependencies.ResolveUnmanagedDllToPath(unmanagedDllName) is { } file ? LoadUnmanagedDllFromPath(file) : 0;

    private static HashSet<string> FindShared(string folder)
    {
        Assembly simulation = typeof(IScenario).Assembly;
        Assembly runtime = typeof(Runtime.IPlatform).Assembly;
        Assembly[] users = [simulation, runtime, typeof(ILogger).Assembly];
        return
        [
            .. users.SelectMany(static one => one.GetReferencedAssemblies()).Append(simulation.GetName()).Select(static name => name.Name!),

            // The servers of the user's SimGraph.Hosting share a kernel with the package SimGraph.Interception, which is loaded once.
            .. PatchedRuntime.IsLoaded ? ["SimGraph.Posix"] : (string[])[],
            .. NewerLibraries.In(folder).Select(static file => System.IO.Path.GetFileNameWithoutExtension(file)),
            .. PatchedRuntime.IsCopy ? NamesInFrameworks() : [],
        ];
    }

    // ASP.NET Core and the user's code must agree on the types of Microsoft.Extensions and on the patched assemblies.
    private static IEnumerable<string> NamesInFrameworks() =>
        from file in ((string)AppContext.GetData("APP_CONTEXT_DEPS_FILES")!).Split(';')
        where file.StartsWith(System.IO.Path.Join(DotNetCode.Root, "shared"), StringComparison.Ordinal)
        from assembly in Directory.GetFiles(System.IO.Path.GetDirectoryName(file)!, "*.dll")
        select System.IO.Path.GetFileNameWithoutExtension(assembly);
}
