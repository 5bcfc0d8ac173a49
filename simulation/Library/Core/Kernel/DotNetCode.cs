using System.Reflection;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Kernel;

/// <summary>Tells the code of .NET and ASP.NET Core from that of users and packages, whatever their namespaces are.</summary>
internal static class DotNetCode
{
#pragma warning disable RS0030 // The table is only a cache, and must not keep the assemblies of hosted programs loaded.
    private static readonly ConditionalWeakTable<Assembly, StrongBox<bool>> Known = [];
#pragma warning restore RS0030

    /// <summary>The folder of the installed base library. The build copies what it patches, which is never a facade without code.</summary>
#pragma warning disable RS0030 // It is a path of the real machine.
    public static string Folder => Path.GetDirectoryName(Assembly.Load("System.Runtime").Location) ?? string.Empty;

    /// <summary>The folder of the <c>dotnet</c> command that has started this process, unless the process is self-contained.</summary>
    public static string Root => Path.GetFullPath(Path.Join(Folder, "..", "..", ".."));
#pragma warning restore RS0030

    /// <summary>Whether <c>simgraph test</c> simulates this whole process, with its threads and timers.</summary>
    public static bool IsSimulated
    {
        get
        {
            // Each process of an intercepted run has that entry too.
            using Interception.PatchedRuntime.Scope real = Interception.PatchedRuntime.Use(null);
            return AppContext.GetData(ServiceChecks.Entry) is not null;
        }
    }

    /// <summary>Also includes the parts of .NET that come as packages, such as Microsoft.Extensions.Hosting.</summary>
    public static bool Includes(Assembly assembly)
    {
        // The detour that assigns a hash code may call this method, which must not happen while the table adds an entry.
        _ = RuntimeHelpers.GetHashCode(assembly);
        return Known.GetValue(assembly, static one => new(ProductOf(one) is "Microsoft® .NET" or "Microsoft ASP.NET Core")).Value;
    }

    // Another attribute of a user's assembly may come from one that is missing.
    private static string? ProductOf(Assembly assembly) =>
        UsedMembers.IfLoadable(assembly.GetCustomAttribute<AssemblyProductAttribute>)?.Product;
}
