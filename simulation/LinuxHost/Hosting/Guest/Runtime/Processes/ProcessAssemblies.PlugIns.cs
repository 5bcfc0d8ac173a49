// To a program, these assemblies are the default load context. What it loads by path or from memory, into this context or its own, is
// patched like the rest. Its own contexts fall back on this one, and never on that of the simulator.

using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.Loader;
using SimGraph.Hosting.Guest.Runtime.Threads;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

internal sealed partial class ProcessAssemblies
{
    private static readonly HashSet<string> SimulatorDependencies = $"{AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")}".Split(':')
        .Select(static path => Path.GetFileNameWithoutExtension(path)).ToHashSet(StringComparer.OrdinalIgnoreCase);

    private static readonly MethodInfo ResolveUsingEvent =
        typeof(AssemblyLoadContext).GetMethod("ResolveUsingEvent", BindingFlags.Instance | BindingFlags.NonPublic)!;

    // Threads of the runtime also load assemblies. These collections have no locks, which would make a hosted thread wait for them.
    private static readonly ConcurrentStack<(AssemblyLoadContext Context, ProcessAssemblies Owner)> PlugInContexts = [];
    private readonly ConcurrentStack<(Assembly Assembly, string Location)> _loaded = [];
    private readonly ConcurrentStack<string?> _plugInNames = [];
    private readonly ConcurrentStack<string?> _missingNames = [];
    private bool _containsPlugIn;

    [ThreadStatic]
    private static bool t_isLoading;

    /// <summary>Whether the simulator is loading an assembly on this thread.</summary>
    public static bool IsLoading => t_isLoading;

    /// <summary>
    /// Whether this context may have resolved a name to a plug-in. The runtime remembers that, so no other process can use it. Generated
    /// code usually has a context of its own, and nothing asks for its name.
    /// </summary>
    public bool IsBoundToPlugIn => _containsPlugIn || _plugInNames.Any(IsMissing);

    /// <summary>Returns null for the simulator's context, and for a program's context that has no assembly yet.</summary>
    public static ProcessAssemblies? Of(AssemblyLoadContext? context) =>
        context as ProcessAssemblies ?? PlugInContexts.FirstOrDefault(known => known.Context == context).Owner;

    /// <summary>Returns null for the simulator's assemblies and the core library.</summary>
    public static ProcessAssemblies? Of(Assembly assembly) => Of(Caller.Unsimulated(() => GetLoadContext(assembly)));

    /// <summary>The path that a process asked for, not that of the patched copy; empty for memory, and null for other assemblies.</summary>
    public static string? Locate(Assembly assembly) => Of(assembly)?._loaded.FirstOrDefault(known => known.Assembly == assembly).Location;

    public static bool IsFramework(Assembly assembly) => Locate(assembly) is not { } path || ProgramFrameworks.Contains(path);

    /// <summary>Whether the real default load context has an assembly with this name.</summary>
    public static bool IsSimulatorDependency(AssemblyName name) => SimulatorDependencies.Contains(name.Name ?? string.Empty);

    /// <summary>Loads an assembly of the program or its frameworks, without raising events. Returns null if there is none.</summary>
    public Assembly? FindDependency(AssemblyName name) =>
        Caller.Unsimulated(() => name.Name != CoreName && PathOf(name) is not null ? LoadFromAssemblyName(name) : null);

    /// <summary>Called when the method <c>Load</c> of this context, or of one that the program has created, returns null.</summary>
    /// <exception cref="FileNotFoundException">The runtime would continue with an assembly of the simulator.</exception>
    public Assembly? FallBack(AssemblyLoadContext context, AssemblyName name)
    {
        if (name.Name == CoreName)
        {
            return null;
        }

        Assembly? found = context == this ? null : FindDependency(name) ?? FindPlugIn(name) ?? RaiseResolving(this, name);
        return found is not null || !IsSimulatorDependency(name) ? found
            : RaiseResolving(context, name) ?? throw new FileNotFoundException(null, name.FullName);
    }

    /// <param name="context">This context, or one that the program has created.</param>
    /// <param name="path">A real file.</param>
    /// <param name="location">The path as the program knows it.</param>
    public Assembly LoadPlugIn(AssemblyLoadContext context, string path, string location) => Caller.Unsimulated(() =>
    {
        // The default context prefers its own assembly of the same name.
        AssemblyName name = AssemblyName.GetAssemblyName(path);
        if (context == this && FindDependency(name) is { } own)
        {
            return own;
        }

        if (string.IsNullOrEmpty(name.CultureName))
        {
            _containsPlugIn |= context == this;
            _plugInNames.Push(name.Name);
        }

        if (Of(context) is null)
        {
            PlugInContexts.Push((context, this));
        }

        return LoadInto(context, path, location);
    });

    /// <summary>Loads from memory, or from the simulated disk. The patches work on real files.</summary>
    public Assembly LoadPlugIn(AssemblyLoadContext context, byte[] code, byte[] symbols, string location) => Caller.Unsimulated(() =>
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("simgraph-plug-in-");
        try
        {
            string path = Path.Join(folder.FullName, "PlugIn.dll");
            File.WriteAllBytes(path, code);
            if (symbols.Length > 0)
            {
                File.WriteAllBytes(Path.ChangeExtension(path, ".pdb"), symbols);
            }

            return LoadPlugIn(context, path, location);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    });

    private static Assembly? RaiseResolving(AssemblyLoadContext context, AssemblyName name) =>
        (Assembly?)ResolveUsingEvent.Invoke(context, BindingFlags.DoNotWrapExceptions, null, [name], null);

    private bool IsMissing(string? name) => _missingNames.Contains(name, StringComparer.OrdinalIgnoreCase);

    private Assembly? LoadOrNoteMissing(AssemblyName name)
    {
        if (PathOf(name) is { } path)
        {
            return LoadProgram(path);
        }

        if (!IsMissing(name.Name))
        {
            _missingNames.Push(name.Name);
        }

        return null;
    }

    private Assembly? FindPlugIn(AssemblyName name) => _loaded.Select(static known => known.Assembly).FirstOrDefault(
        loaded => GetLoadContext(loaded) == this && AssemblyName.ReferenceMatchesDefinition(name, loaded.GetName()));

    private Assembly LoadInto(AssemblyLoadContext context, string path, string location) => ThreadControl.Self is null
        ? BackgroundLoads.Shared.Run(() => LoadAndRecord(context, path, location))
        : LoadAndRecord(context, path, location);

    private Assembly LoadAndRecord(AssemblyLoadContext context, string path, string location)
    {
        bool wasLoading = t_isLoading;
        t_isLoading = true;
        try
        {
            Assembly assembly = LoadPatched(context, path);
            if (Locate(assembly) is null)
            {
                _loaded.Push((assembly, location));
            }

            return assembly;
        }
        finally
        {
            t_isLoading = wasLoading;
        }
    }
}
