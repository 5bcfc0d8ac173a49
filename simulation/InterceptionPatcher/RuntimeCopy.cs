// The host of .NET takes the runtime from the first libcoreclr that deps.json lists, and the runtime takes its core library from the same
// folder. So a copy of these few files is enough; all other assemblies come from the installed framework, which is never changed.

using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using Mono.Cecil;
using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.InterceptionPatcher;

/// <summary>The patched copy of the runtime's core in the output folder of a project.</summary>
internal sealed class RuntimeCopy(string output)
{
    private const string StampFile = "source.txt";

    // The host prefers the framework's assembly unless the application's has a higher version.
    private const string HighestVersion = "65535.0.0.0";

    private static readonly string Installed = RuntimeEnvironment.GetRuntimeDirectory();
    private static readonly string Relative = $"{PatchedFiles.Folder}/{RuntimeInformation.RuntimeIdentifier}";

    private readonly string _folder = Path.Join(output, Relative);

    /// <summary>The entries that make the host load the copy, for <c>runtimeTargets</c> in a deps.json.</summary>
    public JsonObject Assets => new(
        from file in Directory.GetFiles(_folder).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        let isManaged = file != HookedMethod.CoreFile && HookedMethod.Files.Contains(file)
        where isManaged || file is "libcoreclr.so" or "libcoreclr.dylib" or "coreclr.dll"
        select KeyValuePair.Create($"{Relative}/{file}", (JsonNode?)AssetOf(isManaged)));

    /// <summary>Creates the copy, unless the same patcher has made it from the same build of .NET.</summary>
    /// <exception cref="MissingMemberException">This version of .NET lacks a method that must be patched.</exception>
    public void Ensure()
    {
        string stamp = $"{Environment.Version} {typeof(object).Module.ModuleVersionId} {typeof(RuntimeCopy).Module.ModuleVersionId}";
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
        Patch();
        DependencyFile.Create(Path.Join(_folder, PatchedFiles.Dependencies), Assets);

        // Written last, so that the next build repeats an interrupted patch.
        File.WriteAllText(stampPath, stamp);
    }

    // The runtime loads its compiler, its messages and its support for debuggers and dumps from its own folder.
    private static bool IsNeeded(string file) => HookedMethod.Files.Contains(file) || (file != "mscorlib.dll"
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

    private void Patch()
    {
        using var installed = new FrameworkFolder(Installed);
        using var copy = new FrameworkFolder(_folder);
        var stubs = new HookStubs(installed.Read(HookedMethod.CoreFile));
        stubs.FixHashSeeds();
        foreach (IGrouping<string, HookedMethod> methods in HookedMethod.All.GroupBy(static method => method.File))
        {
            ModuleDefinition module = methods.Key == HookedMethod.CoreFile ? stubs.Core : installed.Read(methods.Key);
            foreach (HookedMethod method in methods)
            {
                stubs.Insert(module, method);
            }

            copy.Replace(module, methods.Key);
        }
    }
}
