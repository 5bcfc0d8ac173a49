// A user's assembly runs with this program's copy of the simulator, so both must have the same code. Equal versions show that. But only
// packages have a version from git: a clone and the action build the same commit as 0.2.0-dev. So equal sources count too.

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
        return wanted == version || SourceHashOf(theirs) == SourceHashOf(own) ? null
            : $"was built with {name} {wanted}, and this is simgraph {version}, which has other code; build both from one commit, "
                + $"or install that version: dotnet tool update --global simgraph --version {wanted} --allow-downgrade";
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
