// The host of .NET takes the runtime from the first libcoreclr that deps.json lists, and the runtime takes its core library from the same
// folder. So a copy of these few files is enough; all other assemblies come from the installed framework, which is never changed.

using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using Mono.Cecil;
using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.InterceptionPatcher;

/// <summary>The patched copy of the runtime's core in the output folder of a project.</summary>
/// <param name="output">That folder.</param>
/// <param name="hooks">The name of each hook that the project needs, with the methods that call it.</param>
internal sealed class RuntimeCopy(string output, Dictionary<string, HookedMethod[]> hooks)
{
    private const string StampFile = "source.txt";

    // The host prefers the framework's assembly unless the application's has a higher version.
    private const string HighestVersion = "65535.0.0.0";

    private static readonly string Installed = RuntimeEnvironment.GetRuntimeDirectory();
    private static readonly string Relative = $"{PatchedFiles.Folder}/{RuntimeInformation.RuntimeIdentifier}";

    private readonly string _folder = Path.Join(output, Relative);
    private readonly string[] _patched = [.. hooks.Values.SelectMany(static methods => methods).Select(static one => one.File).Distinct()];

    /// <summary>The entries that make the host load the copy, for <c>runtimeTargets</c> in a deps.json.</summary>
    public JsonObject Assets => new(
        from file in Directory.GetFiles(_folder).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        let isManaged = file != HookedMethod.CoreFile && _patched.Contains(file)
        where isManaged || file is "libcoreclr.so" or "libcoreclr.dylib" or "coreclr.dll"
        select KeyValuePair.Create($"{Relative}/{file}", (JsonNode?)AssetOf(isManaged)));

    /// <summary>Creates the copy, unless the same patcher has made it from the same build of .NET.</summary>
    /// <exception cref="MissingMemberException">This version of .NET lacks a method that must be patched.</exception>
    public void Ensure()
    {
        string stamp = $"{Environment.Version} {typeof(object).Module.ModuleVersionId} {typeof(RuntimeCopy).Module.ModuleVersionId} "
            + string.Join(' ', hooks.Keys);
        string stampPath = Path.Join(_folder, StampFile);
        string[] files = [.. Directory.GetFiles(Installed).Select(Path.GetFileName).OfType<string>().Where(IsNeeded)];
        if (File.Exists(stampPath) && File.ReadAllText(stampPath) == stamp && files.All(file => File.Exists(Path.Join(_folder, file))))
        {
            return;
        }

        if (Directory.Exists(_folder))
        {
            Directory.Delete(_folder, recursive: true);
        }

        Directory.CreateDirectory(_folder);
        Array.ForEach(files, file => File.Copy(Path.Join(Installed, file), Path.Join(_folder, file)));
        Patch(Installed, _folder);
        DependencyFile.Create(Path.Join(_folder, PatchedFiles.Dependencies), Assets);

        // Written last, so that the next build repeats an interrupted patch.
        File.WriteAllText(stampPath, stamp);
    }

    /// <summary>Patches the runtime in the output of a self-contained project, unless the build has left the patched one there.</summary>
    public void PatchOwnRuntime()
    {
        using var folder = new FrameworkFolder(output);
        if (folder.Read(HookedMethod.CoreFile).GetType(PatchedFiles.HookType) is null)
        {
            Patch(output, output);
        }
    }

    // The runtime loads its compiler, its messages and its support for debuggers and dumps from its own folder.
    private bool IsNeeded(string file) => _patched.Contains(file) || (file != "mscorlib.dll"
        && Array.Exists(["clr", "mscor", "createdump"], part => file.Contains(part, StringComparison.Ordinal)));

    private static JsonObject AssetOf(bool isManaged)
    {
        JsonObject asset = new() { ["rid"] = RuntimeInformation.RuntimeIdentifier, ["assetType"] = isManaged ? "runtime" : "native" };
        if (isManaged)
        {
            (asset["assemblyVersion"], asset["fileVersion"]) = ($"{typeof(object).Assembly.GetName().Version}", HighestVersion);
        }

        return asset;
    }

    private void Patch(string source, string target)
    {
        using var installed = new FrameworkFolder(source);
        using var copy = new FrameworkFolder(target);
        Dictionary<string, ModuleDefinition> modules = _patched.ToDictionary(static file => file, installed.Read);
        HookStubs.FixHashSeeds(modules[HookedMethod.CoreFile]);
        foreach ((string field, HookedMethod[] methods) in hooks)
        {
            var stubs = new HookStubs(modules[HookedMethod.CoreFile], field);
            Array.ForEach(methods, method => stubs.Insert(modules[method.File], method));
        }

        Array.ForEach(_patched, file => copy.Replace(modules[file], file));
    }
}
