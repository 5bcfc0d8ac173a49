using Mono.Cecil;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.Hosting.Patching;

/// <summary>Patches a copy of the shared framework, so that the simulator intercepts its system calls.</summary>
internal static class FrameworkPatcher
{
    private const string CoreFile = "System.Private.CoreLib.dll";
    private const string Marker = "Native_";

    /// <summary>These would use a simulated descriptor as a real one.</summary>
    private static readonly string[] SocketCallsOfOpenSsl = ["BioNewSocketReplay", "SslSetFd"];

    /// <summary>Applies all patches, or none if any of them does not fit. Returns the paths of the changed files.</summary>
    public static IReadOnlyList<string> Patch(string folder, HandlerList handlers, CancellationToken cancellation)
    {
        using var framework = new FrameworkFolder(folder);
        ModuleDefinition core = framework.Read(CoreFile);
        var hook = new HookType(core, handlers.Names);
        var process = new ProcessStubs(core, hook);
        IEnumerable<object> missing = [.. PrivateMembers.MissingIn(core), .. new ThreadingStubs(core, hook).Apply()];
        missing = [.. missing, .. new CoreStateStubs(core, hook).Apply(), .. process.Apply()];
        missing = [.. missing, .. new HashSeedStubs(core).Apply()];
        ModuleDefinition activities = framework.Read(ActivityStubs.File);
        missing = [.. missing, .. new ActivityStubs(activities, hook).Apply()];
        List<string> problems = [.. missing.Select(static member => $"{member} is missing in this version")];
        var stubs = new SystemCallStubs(hook);
        var unused = handlers.Names.ToHashSet();
        Dictionary<string, ModuleDefinition> changed = new() { [ActivityStubs.File] = activities };

        // Nothing else rewrites this large assembly, so the private runtime has it patched and precompiled again.
        ModuleDefinition json = changed[JsonClock.File] = framework.Read(JsonClock.File);
        OrderPoints.PatchFramework(json, new HostedMemoryHook(json, hook));
        JsonClock.Remove(json);
        foreach (string file in framework.Assemblies)
        {
            cancellation.ThrowIfCancellationRequested();
            ModuleDefinition? module = file == CoreFile ? core : changed.GetValueOrDefault(file) ?? ReadCaller(framework, file);
            if (module is not null && (PatchCalls(module, handlers, stubs, process, unused, problems) || module == core))
            {
                changed[file] = module;
            }
        }

        problems.AddRange(unused.Order(StringComparer.Ordinal).Select(name => $"no call ends with {Marker}{name}, which has a handler"));
        if (problems.Count > 0)
        {
            throw new PrivateRuntimeException(string.Join("\n  ", problems.Prepend("This version of .NET cannot be patched:")));
        }

        return [.. changed.Select(pair => framework.Replace(pair.Value, pair.Key))];
    }

    /// <summary>Returns null unless the assembly calls the framework's native libraries.</summary>
    private static ModuleDefinition? ReadCaller(FrameworkFolder framework, string file)
    {
        ModuleDefinition module = framework.Read(file);
        if (module.ModuleReferences.Any(IsNativeLibrary))
        {
            return module;
        }

        module.Dispose();
        return null;
    }

    /// <summary>Excludes calls into the runtime itself, whose entry points can have the same suffixes.</summary>
    private static bool IsNativeLibrary(ModuleReference library) => library.Name.StartsWith("libSystem.", StringComparison.Ordinal);

    private static bool IsNativeCall(MethodDefinition method)
        => method.IsPInvokeImpl && IsNativeLibrary(method.PInvokeInfo.Module)
            && method.PInvokeInfo.EntryPoint.Contains(Marker, StringComparison.Ordinal);

    private static bool PatchCalls(
        ModuleDefinition module, HandlerList handlers, SystemCallStubs stubs, ProcessStubs process, HashSet<string> unused,
        List<string> problems)
    {
        MethodDefinition[] calls = [.. module.GetTypes().SelectMany(type => type.Methods).Where(IsNativeCall)];
        bool patched = false;
        foreach (MethodDefinition call in calls)
        {
            string entryPoint = call.PInvokeInfo.EntryPoint;
            string name = entryPoint[(entryPoint.IndexOf(Marker, StringComparison.Ordinal) + Marker.Length)..];
            if (handlers.Find(name) is { } handler)
            {
                unused.Remove(name);
                if (CallShape.Difference(call, handler) is { } difference)
                {
                    problems.Add(difference);
                    continue;
                }

                stubs.AskHandler(call, name);
                process.MapPaths(call, name);
                patched = true;
            }
            else if (entryPoint.StartsWith($"System{Marker}", StringComparison.Ordinal)
                ? !HarmlessCalls.Contains(name) : SocketCallsOfOpenSsl.Contains(name))
            {
                stubs.AskRefuse(call);
                patched = true;
            }
        }

        return patched;
    }
}
