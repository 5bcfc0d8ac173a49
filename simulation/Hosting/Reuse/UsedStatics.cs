using System.Reflection;
using System.Runtime.Loader;
using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Threads;

namespace SimGraph.Hosting.Reuse;

/// <summary>Tracks which types have used their static fields, in one copy of a program's assemblies.</summary>
internal sealed unsafe class UsedStatics
{
    private readonly HashSet<nint> _types = [];
    private readonly List<nint> _resets = [];
    private readonly List<nint> _threadResets = [];
    private readonly List<HostedThread> _workers = [];

    /// <summary>Called by the code that <see cref="StaticsRewriter"/> adds.</summary>
    public static void Add(RuntimeTypeHandle handle)
    {
        Type type = Type.GetTypeFromHandle(handle)!;
        UsedStatics used = ((ProcessAssemblies)AssemblyLoadContext.GetLoadContext(type.Assembly)!).Statics!;
        if (used._types.Add(handle.Value))
        {
            AddMethod(used._resets, type, StaticsRewriter.Reset);
            AddMethod(used._threadResets, type, StaticsRewriter.ResetThread);
        }
    }

    /// <summary>Clears the fields. Each type is initialized again on its next use.</summary>
    public void Reset()
    {
        CallAll(_resets);
        _workers.Clear();
    }

    /// <summary>Called on a pool worker before each work item, to clear thread-static values left by the previous process.</summary>
    public void Enter(HostedThread worker)
    {
        if (!_workers.Contains(worker))
        {
            _workers.Add(worker);
            CallAll(_threadResets);
        }
    }

    private static void AddMethod(List<nint> methods, Type type, string name)
    {
        if (type.GetMethod(name, BindingFlags.Static | BindingFlags.NonPublic | BindingFlags.DeclaredOnly) is { } method)
        {
            methods.Add(method.MethodHandle.GetFunctionPointer());
        }
    }

    private static void CallAll(List<nint> methods)
    {
        foreach (nint method in methods)
        {
            ((delegate*<void>)method)();
        }
    }
}
