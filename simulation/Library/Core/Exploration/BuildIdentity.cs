using System.Reflection;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>
/// Identifies the build of a run by the module version of every assembly that could affect it. Builds are deterministic, so equal sources
/// give equal versions.
/// </summary>
/// <param name="Modules">Assembly names and module versions, sorted by name.</param>
public sealed record BuildIdentity(IReadOnlyList<KeyValuePair<string, Guid>> Modules)
{
    // No assembly has such a name.
    private const string StartedMark = "started ";

    /// <summary>The names of the programs and servers that the run has started.</summary>
    internal IEnumerable<string> Started => Modules.Where(IsStarted).Select(static module => module.Key[StartedMark.Length..]).Distinct();

    /// <summary>Identifies the build of an assembly, the simulator, and all their references outside the .NET runtime.</summary>
    public static BuildIdentity Of(Assembly root)
    {
        ArgumentNullException.ThrowIfNull(root);
        string?[] runtimeFolders = [DotNetCode.Folder, Path.GetDirectoryName(typeof(object).Assembly.Location)];
        var modules = new SortedDictionary<string, Guid>(StringComparer.Ordinal);
        var open = new Stack<Assembly>([root, typeof(BuildIdentity).Assembly]);
        while (open.TryPop(out Assembly? assembly))
        {
            string name = assembly.GetName().Name ?? string.Empty;
            if (runtimeFolders.Contains(Path.GetDirectoryName(assembly.Location))
                || !modules.TryAdd(name, assembly.ManifestModule.ModuleVersionId))
            {
                continue;
            }

            foreach (AssemblyName reference in assembly.GetReferencedAssemblies())
            {
                if (TryLoad(reference) is { } referred)
                {
                    open.Push(referred);
                }
            }
        }

        return new BuildIdentity([.. modules]);
    }

    /// <summary>Returns the sorted names of the assemblies that differ between the two builds.</summary>
    public IReadOnlyList<string> DifferencesFrom(BuildIdentity other)
    {
        ArgumentNullException.ThrowIfNull(other);
        var differences = new SortedSet<string>(Modules.Except(other.Modules).Select(module => module.Key), StringComparer.Ordinal);
        differences.UnionWith(other.Modules.Except(Modules).Select(module => module.Key));
        return [.. differences];
    }

    /// <summary>Adds what a run has started. Only the run shows which programs and servers a scenario needs.</summary>
    internal BuildIdentity With(RunResult run) => new(
    [
        .. Modules.Concat(run.Builds.Select(static build => KeyValuePair.Create(StartedMark + build.Key, build.Value)))
            .OrderBy(static module => module.Key, StringComparer.Ordinal),
    ]);

    /// <summary>Like <see cref="DifferencesFrom"/>, for a replay. That may end before it has started all recorded programs.</summary>
    internal IReadOnlyList<string> ChangesIn(RunResult replay, BuildIdentity recorded)
    {
        var own = new BuildIdentity([.. recorded.Modules.Where(static module => !IsStarted(module))]);
        return [.. DifferencesFrom(own), .. new BuildIdentity([.. With(replay).Modules.Except(recorded.Modules)]).Started];
    }

    private static bool IsStarted(KeyValuePair<string, Guid> module) => module.Key.StartsWith(StartedMark, StringComparison.Ordinal);

    private static Assembly? TryLoad(AssemblyName reference)
    {
        try
        {
            return Assembly.Load(reference);
        }
        catch (Exception exception) when (exception is IOException or BadImageFormatException)
        {
            // A reference that cannot be loaded cannot run either.
            return null;
        }
    }
}
