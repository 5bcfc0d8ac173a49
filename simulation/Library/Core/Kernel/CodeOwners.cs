using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Kernel;

/// <summary>Tells the code that the user can repair from that of packages and of .NET.</summary>
internal static class CodeOwners
{
#pragma warning disable RS0030 // The table is only a cache, and must not keep assemblies loaded.
    private static readonly ConditionalWeakTable<Assembly, StrongBox<bool>> Known = [];
#pragma warning restore RS0030

    /// <summary>The work of SimGraph.Runtime counts as that of its user. So does code whose origin is not known.</summary>
    public static bool IsOfUser(Assembly assembly) => !DotNetCode.Includes(assembly) && Known.GetValue(assembly, Find).Value;

    /// <summary>Unlike its assembly, a method of the simulator never is.</summary>
    public static bool IsOfUser(MethodBase method) => CallSites.IsOwn(method.DeclaringType) && IsOfUser(method.Module.Assembly);

    private static StrongBox<bool> Find(Assembly assembly)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        string? folder = Path.GetDirectoryName(assembly.Location);
        folder = Path.GetFileName(folder) == PatchedFiles.CoyoteFolder ? Path.GetDirectoryName(folder) : folder;
        return new(string.IsNullOrEmpty(folder) || assembly.GetName().Name == typeof(Runtime.IPlatform).Assembly.GetName().Name
            || new OwnAssemblies().Contains(Path.Join(folder, Path.GetFileName(assembly.Location))));
    }
}
