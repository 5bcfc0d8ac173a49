using System.Reflection;
using System.Runtime.Loader;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.UserScenarios;

/// <summary>
/// Loads a user's assembly with its own dependencies. The simulator and the assemblies that it references are shared with this program.
/// </summary>
/// <param name="path">The assembly's path, as the user gave it.</param>
/// <param name="dependencies">Resolves the assembly's dependencies.</param>
internal sealed class ScenarioLoadContext(string path, AssemblyDependencyResolver dependencies) : AssemblyLoadContext(path)
{
    private static readonly HashSet<string> Shared = FindShared();

    public string Path { get; } = path;

    protected override Assembly? Load(AssemblyName assemblyName) =>
        !Shared.Contains(assemblyName.Name!) && dependencies.ResolveAssemblyToPath(assemblyName) is { } file
            ? LoadFromAssemblyPath(file)
            : null;

    protected override nint LoadUnmanagedDll(string unmanagedDllName) =>
        dependencies.ResolveUnmanagedDllToPath(unmanagedDllName) is { } file ? LoadUnmanagedDllFromPath(file) : 0;

    private static HashSet<string> FindShared()
    {
        Assembly simulation = typeof(IScenario).Assembly;
        Assembly runtime = typeof(Runtime.IPlatform).Assembly;
        AssemblyName[] names = [simulation.GetName(), .. simulation.GetReferencedAssemblies(), .. runtime.GetReferencedAssemblies()];
        return [.. names.Select(static name => name.Name!)];
    }
}
