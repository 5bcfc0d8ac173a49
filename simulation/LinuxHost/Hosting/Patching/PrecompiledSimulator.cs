using System.Reflection;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Patching;

/// <summary>A precompiled copy of the simulator's assemblies inside a private runtime. Without it, every run compiles them.</summary>
internal static class PrecompiledSimulator
{
    /// <summary>Returns the path of the precompiled copy, or of the original if no copy can be made.</summary>
    /// <param name="runtime">The runtime that keeps the copy.</param>
    /// <param name="simulator">This assembly, or one that extends it. An extension reuses what has been compiled for this one.</param>
    /// <param name="cancellation">Cancels the compilation.</param>
    public static string Ensure(PrivateRuntime runtime, Assembly simulator, CancellationToken cancellation)
    {
        if (runtime.Compiler is not { } compiler)
        {
            return simulator.Location;
        }

        // Runs take an assembly from their framework if it has one. That may be a later framework than the caller's, which includes former
        // packages. The caller may also replace an assembly with a newer package, and without that all callers share one copy.
        string root = Path.GetDirectoryName(runtime.Dotnet)!;
        string framework = Path.Join(root, "shared", InstalledRuntime.Core, runtime.Version);
        KeyValuePair<string, Guid>[] modules = [.. BuildIdentity.Of(simulator).Modules
            .Where(module => !File.Exists(Path.Join(framework, $"{module.Key}.dll")))];

        // A tool that instruments an assembly, such as one for code coverage, keeps its module version.
        string content = FileContent.KeyOf(modules.Select(static module => Assembly.Load(module.Key).Location));
        string folder = Path.Join(root, "simulators", $"{runtime.Version}-{content[..16]}");
        Assembly own = typeof(PrecompiledSimulator).Assembly;
        try
        {
            CachedFolder.Ensure(folder, CacheLimits.Simulators, Fill);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The runtime of another user is read-only.
            return simulator.Location;
        }

        return Path.Join(folder, Path.GetFileName(simulator.Location));

        void Fill(string temporary)
        {
            string shared = simulator == own ? own.Location : Ensure(runtime, own, cancellation);
            foreach (string compiled in shared == own.Location ? [] : Directory.GetFiles(Path.GetDirectoryName(shared)!, "*.dll"))
            {
                File.Copy(compiled, Path.Join(temporary, Path.GetFileName(compiled)));
            }

            string[] missing = [.. modules.Select(module => Path.Join(temporary, $"{module.Key}.dll")).Where(file => !File.Exists(file))];
            foreach (string file in missing)
            {
                File.Copy(Assembly.Load(Path.GetFileNameWithoutExtension(file)).Location, file);
            }

            // Only the parent process reads YAML and solutions, and runs tools.
            string[] unused = ["YamlDotNet.dll", "Microsoft.VisualStudio.SolutionPersistence.dll", "CliWrap.dll"];
            string[] used = [.. missing.Where(file => !unused.Contains(Path.GetFileName(file)))];

            // The framework of a private runtime never changes, so its generic code may be compiled into these assemblies.
            compiler.Compile(used, ["--reference", Path.Join(framework, "*.dll"), "--inputbubble"], static _ => { }, cancellation);
        }
    }
}
