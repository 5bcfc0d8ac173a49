using System.Reflection;
using System.Runtime.Loader;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Programs;

/// <summary>Shows the process of a built program its own assemblies, where .NET would show those of the tests.</summary>
internal static class BuildDetours
{
    private static ProgramBuild? Build => StaticFields.IsInSharedInitializer ? null : InterceptedRun.Current.Process.Build;

    // MVC, and other code that all programs share, loads the assemblies of the program by their names. A command has entered the
    // context of the tests, which a program must not inherit.
    [Detour("System.Runtime.Loader.AssemblyLoadContext", "get_CurrentContextualReflectionContext")]
    private static bool GetContext(out AssemblyLoadContext? result)
    {
        result = Build?.Context is not { } own ? null
            : InterceptedRun.Really(static () => AssemblyLoadContext.CurrentContextualReflectionContext) is { } entered
                && entered != own.Tests ? entered : own;
        return result is not null;
    }

    [Detour("System.Reflection.RuntimeAssembly", "get_Location")]
    private static bool GetLocation(object assembly, out string? result) =>
        (result = Build is { } build ? InterceptedRun.Really(() => build.VisiblePathOf((Assembly)assembly)) : null) is not null;

    // The host of .NET reads the files of the plugin itself.
    [Detour("System.Runtime.Loader.AssemblyDependencyResolver", ".ctor")]
    private static void Resolve(AssemblyDependencyResolver resolver, ref string? path) =>
        path = (path is null ? null : Build?.RealPathOf(Path.GetFullPath(path))) ?? path;
}
