using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Hosting.Guest.Runtime.Threads;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

/// <summary>Runs the type and module initializers in one reusable copy of a program's assemblies, and resets their static fields.</summary>
internal sealed unsafe class UsedStatics
{
    private const BindingFlags Declared = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    // The value is null for a type or module that has nothing to initialize.
    private static readonly ConditionalWeakTable<object, Statics?> Known = [];

    private readonly List<Statics> _used = [];
    private readonly List<nint> _threadResets = [];
    private readonly List<HostedThread> _workers = [];

    /// <summary>Initializes a type, as the runtime would. Returns false while its initializer is running on this thread.</summary>
    /// <param name="subject">The type or one of its fields, the handle of either, or an alias of the type.</param>
    public static bool UseType(object? subject)
    {
        Type? type = TypeOf(subject);
        UseModule(type?.Module);
        return type is null || Use(type);
    }

    /// <summary>Runs the initializers that precede a new instance of a type, if it is created without a constructor.</summary>
    public static bool UseInstance(object? subject)
    {
        for (var type = subject as Type; type is not null; type = type.BaseType)
        {
            UseModule(type);
            if ((type.Attributes & TypeAttributes.BeforeFieldInit) == 0)
            {
                Use(type);
            }
        }

        return true;
    }

    /// <summary>Like <see cref="UseType"/>, for a module.</summary>
    /// <param name="subject">The module, or one of its types.</param>
    public static bool UseModule(object? subject) => (subject is Type type ? type.Module : subject) is not Module module || Use(module);

    /// <summary>Clears the fields. Each type is initialized again on its next use.</summary>
    public void Reset()
    {
        foreach (Statics statics in _used)
        {
            Call(statics.Reset);
            (statics.IsUsed, statics.Initializer, statics.Failure) = (false, null, null);
        }

        _used.Clear();
        _workers.Clear();
    }

    /// <summary>Called on a pool worker before each work item, to clear thread-static values left by the previous process.</summary>
    public void Enter(HostedThread worker)
    {
        if (!_workers.Contains(worker))
        {
            _workers.Add(worker);
            _threadResets.ForEach(Call);
        }
    }

    private static Type? TypeOf(object? subject) => subject switch
    {
        Type type => TypeAliases.Resolve(type),
        RuntimeTypeHandle handle => Type.GetTypeFromHandle(handle),
        FieldInfo { IsStatic: true } field => field.DeclaringType,

        // The handle of a field does not identify the arguments of a generic type.
        RuntimeFieldHandle handle when TypeOf(FieldInfo.GetFieldFromHandle(handle, default)) is { IsGenericType: false } type => type,
        _ => null,
    };

    private static bool Use(object owner)
    {
        using AllocationMeter.Exclusion excluded = AllocationMeter.Exclude();
        if (Known.GetValue(owner, Find) is not { } statics)
        {
            return true;
        }

        if (!statics.IsUsed)
        {
            Initialize(statics);
        }
        else if (statics.Initializer == Thread.CurrentThread || (statics.Initializer is not null && Caller.Process is null))
        {
            return false;
        }
        else if (statics.Initializer is not null)
        {
            WaitFor(statics);
        }

        return statics.Failure is null ? true : throw statics.Failure;
    }

    private static void WaitFor(Statics statics) =>
        Caller.Process!.WaitUntil(() => statics.Initializer is null, $"the static constructor of {statics.Name}");

    private static void Initialize(Statics statics)
    {
        (statics.IsUsed, statics.Initializer) = (true, Thread.CurrentThread);
        statics.Copy._used.Add(statics);
        try
        {
            Call(statics.Initialize);
        }
#pragma warning disable CA1031 // The runtime wraps any exception, and throws it again on each later use.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            statics.Failure = new TypeInitializationException(statics.Name, exception);
        }

        statics.Initializer = null;
    }

    private static Statics? Find(object owner)
    {
        Module module = owner as Module ?? ((Type)owner).Module;
        if (module.Assembly.IsDynamic || owner is Type { ContainsGenericParameters: true }
            || ProcessAssemblies.Of(module.Assembly)?.Statics is not { } copy)
        {
            return null;
        }

        MethodInfo[] globals = owner is Module ? Caller.Unsimulated(() => module.GetMethods(Declared)) : [];
        nint reset = PointerOf(StaticsRewriter.Reset);
        if (reset != 0 && PointerOf(StaticsRewriter.ResetThread) is not 0 and var ofThread)
        {
            copy._threadResets.Add(ofThread);
        }

        string name = owner is Type named ? named.IsNested ? named.Name : $"{named.Namespace}.{named.Name}".TrimStart('.') : "<Module>";
        return reset == 0 ? null : new Statics(copy, name, PointerOf(StaticsRewriter.Initialize), reset);

        nint PointerOf(string method) =>
            (owner is Type type ? Caller.Unsimulated(() => type.GetMethod(method, Declared))
                : Array.Find(globals, one => one.Name == method))?.MethodHandle.GetFunctionPointer() ?? 0;
    }

    private static void Call(nint method)
    {
        if (method != 0)
        {
            ((delegate*<void>)method)();
        }
    }

    private sealed record Statics(UsedStatics Copy, string Name, nint Initialize, nint Reset)
    {
        public bool IsUsed { get; set; }

        /// <summary>The thread that is running the initializer.</summary>
        public Thread? Initializer { get; set; }

        public TypeInitializationException? Failure { get; set; }
    }
}
