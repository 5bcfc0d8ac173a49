// The runtime loads an assembly when it first compiles code that needs it. That moment differs between new and warm processes, and with the
// timing of background compilation. So a process sees a list that depends only on what it does: each assembly that it loads explicitly or
// defines, together with everything that its own assemblies reference.
//
// Collectible contexts stay in memory. AssemblyDependencyResolver reads only real files.

using System.Reflection;
using System.Runtime.Loader;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>The result of <see cref="AppDomain.GetAssemblies"/> in one process, and the source of its load events.</summary>
internal sealed class VisibleAssemblies(ProcessAssemblies assemblies)
{
    private static readonly FieldInfo LoadHandlers =
        typeof(AssemblyLoadContext).GetField("AssemblyLoad", BindingFlags.Static | BindingFlags.NonPublic)!;

    private readonly List<Assembly> _listed = [typeof(object).Assembly];

    // Their references are loaded only if the program looks at the list.
    private readonly Queue<Assembly> _pending = [];

    public Assembly[] ToArray()
    {
        Complete();
        return [.. _listed];
    }

    public void Add(Assembly assembly)
    {
        // The framework caches satellite assemblies for all runs.
        bool isSatellite = assembly.FullName!.Contains(".resources,", StringComparison.Ordinal);
        if (isSatellite || _listed.Contains(assembly) || _pending.Contains(assembly))
        {
            return;
        }

        if (LoadHandlers.GetValue(null) is not AssemblyLoadEventHandler handlers)
        {
            _pending.Enqueue(assembly);
            return;
        }

        int known = ToArray().Length;
        _pending.Enqueue(assembly);
        foreach (Assembly added in ToArray()[known..])
        {
            handlers(AppDomain.CurrentDomain, new AssemblyLoadEventArgs(added));
        }
    }

    private void Complete()
    {
        while (_pending.TryDequeue(out Assembly? next))
        {
            List(next);
        }
    }

    private void List(Assembly assembly)
    {
        if (_listed.Contains(assembly))
        {
            return;
        }

        _listed.Add(assembly);

        // The references of a plug-in are resolved by code of the program, which must not run earlier than it would.
        if (!assembly.IsDynamic && AssemblyLoadContext.GetLoadContext(assembly) == assemblies && !ProcessAssemblies.IsFramework(assembly))
        {
            foreach (AssemblyName name in assembly.GetReferencedAssemblies())
            {
                if (assemblies.FindDependency(name) is { } reference)
                {
                    List(reference);
                }
            }
        }
    }
}
