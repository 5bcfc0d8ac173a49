// A user's assembly runs with this program's copy of the simulator, so both must have the same code. Versions cannot show that. Only
// packages have one from git, so all clones are 0.2.0-dev, and two branches can have the same number. So a hash of the sources decides.

using System.Diagnostics;
using System.Reflection;
using System.Runtime.Loader;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.UserScenarios;

/// <summary>Compares the simulator of this program with the one that a user's assembly was built with.</summary>
internal static class SimulatorVersion
{
    /// <summary>SimGraph.Simulation.csproj writes it.</summary>
    private const string HashResource = "SourceHash";

    /// <summary>Returns how they differ and what to do, as the rest of a sentence about the assembly; null if they fit.</summary>
    public static string? FindMismatch(AssemblyDependencyResolver dependencies)
    {
        Assembly own = typeof(IScenario).Assembly;
        string name = own.GetName().Name!;
        if (dependencies.ResolveAssemblyToPath(new AssemblyName(name)) is not { } theirs)
        {
            return null;
        }

        (string version, string wanted) = (VersionOf(own.Location), VersionOf(theirs));
        bool fits = SourceHashOf(theirs) is { } hash ? hash == SourceHashOf(own) : wanted == version;
        string install = wanted == version ? string.Empty
            : $", or install that version: dotnet tool update --global simgraph --version {wanted} --allow-downgrade";
        return fits ? null
            : $"was built with {name} {wanted}, and this is simgraph {version}, which has other code; build both from one commit{install}";
    }

    /// <summary>The version of a package, without the commit.</summary>
    private static string VersionOf(string file) => (FileVersionInfo.GetVersionInfo(file).ProductVersion ?? string.Empty).Split('+')[0];

    private static string? SourceHashOf(string file)
    {
        var context = new AssemblyLoadContext(file, isCollectible: true);
        try
        {
            return SourceHashOf(context.LoadFromAssemblyPath(file));
        }
        finally
        {
            context.Unload();
        }
    }

    // Older versions have none.
    private static string? SourceHashOf(Assembly assembly)
    {
        using StreamReader? reader = assembly.GetManifestResourceStream(HashResource) is { } stream ? new StreamReader(stream) : null;
        return reader?.ReadLine();
    }
}
