using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Recognizes the user's own code: the program, and the own assemblies beside it.</summary>
/// <param name="program">The path of the program or the test assembly.</param>
/// <param name="assemblies">The assemblies of its process.</param>
internal sealed class OwnCode(string program, ProcessAssemblies assemblies)
{
    // The assemblies that create threads, timers and descriptors on behalf of their callers.
    private static readonly string[] Primitives =
    [
        "System.Private.CoreLib.dll", "System.Net.Sockets.dll", "System.ComponentModel.TypeConverter.dll",
        "System.IO.FileSystem.Watcher.dll", "System.IO.Pipes.dll", "System.IO.MemoryMappedFiles.dll",
    ];

    private readonly Dictionary<string, bool> _modules = new(StringComparer.Ordinal);

    /// <summary>Returns the method that has asked for a thread, a timer or a descriptor.</summary>
    public static MethodBase? CallerIn(StackTrace stack) => stack.GetFrames().Select(static frame => frame.GetMethod())
        .FirstOrDefault(static method => method?.Module is { } module && !GuestModules.Contains(module) && !IsPrimitive(module));

    public bool Contains(MemberInfo? member)
    {
        string name = member?.Module.ScopeName ?? string.Empty;
        if (!_modules.TryGetValue(name, out bool isOwn))
        {
            string path = Path.Join(Path.GetDirectoryName(program), name);
            _modules[name] = isOwn = name.Length > 0 && (path == program || assemblies.IsOwn(path));
        }

        return isOwn;
    }

    /// <summary>
    /// Returns the user's method that has created a resource. Returns null if a library has, because libraries keep pools and caches on
    /// purpose, and for the value of a <see cref="Lazy{T}"/>, which is usually a singleton.
    /// </summary>
    public MethodBase? CreatorIn(StackTrace stack)
    {
        MethodBase[] methods = [.. stack.GetFrames().Select(static frame => frame.GetMethod()).OfType<MethodBase>()];
        MethodBase? creator = CallerIn(stack);
        return Contains(creator) && !Array.Exists(methods, static method => method.DeclaringType?.Name == typeof(Lazy<>).Name)
            ? creator : null;
    }

    private static bool IsPrimitive(Module module) => Primitives.Contains(module.ScopeName);
}
