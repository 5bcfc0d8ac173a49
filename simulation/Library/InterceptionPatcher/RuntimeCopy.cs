// The host of .NET takes the runtime from the first libcoreclr that deps.json lists, and the runtime takes its core library from the same
// folder. All assemblies that are not patched come from the installed framework, which is never changed.

using System.Reflection.PortableExecutable;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.InterceptionPatcher;

/// <summary>The patched copy of the runtime's core in the output folder of a project.</summary>
/// <param name="output">That folder.</param>
/// <param name="patch">The changes that the project needs.</param>
internal sealed class RuntimeCopy(string output, FrameworkPatch patch)
{
    // Its first line identifies the patcher and the build of .NET. The others name the files.
    private const string StampFile = "source.txt";

    // The host prefers the framework's assembly unless the application's has a higher version.
    private const string HighestVersion = "65535.0.0.0";

    private static readonly string Installed = RuntimeEnvironment.GetRuntimeDirectory();
    private static readonly string Relative = $"{PatchedFiles.Folder}/{RuntimeInformation.RuntimeIdentifier}";

    private readonly string _folder = Path.Join(output, Relative);

    /// <summary>Creates the copy, unless the same patcher has made it from the same build of .NET.</summary>
    /// <returns>The entries that make the host load the copy, for <c>runtimeTargets</c> in a deps.json.</returns>
    /// <exception cref="MissingMemberException">This version of .NET lacks a method that must be patched.</exception>
    public JsonObject Ensure()
    {
        string stamp = $"{Environment.Version} {typeof(object).Module.ModuleVersionId} {typeof(RuntimeCopy).Module.ModuleVersionId} "
            + Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(patch.Stamp)));
        string stampPath = Path.Join(_folder, StampFile);
        if (File.Exists(stampPath) && File.ReadAllLines(stampPath) is [var first, .. var made] && first == stamp
            && made.All(file => File.Exists(Path.Join(_folder, file))))
        {
            return AssetsOf(made);
        }

        if (Directory.Exists(_folder))
        {
            Directory.Delete(_folder, recursive: true);
        }

        Directory.CreateDirectory(_folder);
        string[] native = [.. Directory.GetFiles(Installed).Select(Path.GetFileName).OfType<string>().Where(IsOfRuntime)];
        Array.ForEach(native, file => File.Copy(Path.Join(Installed, file), Path.Join(_folder, file)));
        string[] files = [.. native, .. patch.Apply(Installed, _folder)];
        Complete(files);
        DependencyFile.Create(Path.Join(_folder, PatchedFiles.Dependencies), AssetsOf(files));

        // Written last, so that the next build repeats an interrupted patch.
        File.WriteAllLines(stampPath, [stamp, .. files]);
        return AssetsOf(files);
    }

    /// <summary>Patches the runtime in the output of a self-contained project, unless the build has left the patched one there.</summary>
    public void PatchOwnRuntime()
    {
        using var folder = new FrameworkFolder(output);
        if (folder.Read(Detour.CoreFile).GetType(PatchedFiles.HookType) is null)
        {
            patch.Apply(output, output);
        }
    }

    // A compiler in a test looks for the other assemblies beside the core library. The host never loads these copies. Native libraries are
    // left out, because the patched assemblies would load a second instance of each.
    private void Complete(string[] patched)
    {
        foreach (string file in Directory.GetFiles(Installed, "*.dll").Where(file => !patched.Contains(Path.GetFileName(file))))
        {
            using var image = new PEReader(File.OpenRead(file));
            if (image.HasMetadata)
            {
                File.Copy(file, Path.Join(_folder, Path.GetFileName(file)));
            }
        }

        string folder = Directory.CreateDirectory(Path.Join(_folder, PatchedFiles.PatcherFolder)).FullName;
        foreach (Type type in (Type[])[typeof(RuntimeCopy), typeof(Mono.Cecil.ModuleDefinition), typeof(Mono.Cecil.Rocks.MethodBodyRocks)])
        {
            File.Copy(type.Assembly.Location, Path.Join(folder, Path.GetFileName(type.Assembly.Location)));
        }
    }

    // The runtime loads its compiler, its messages and its support for debuggers and dumps from its own folder.
    private static bool IsOfRuntime(string file) =>
        file != "mscorlib.dll" && Array.Exists(["clr", "mscor", "createdump"], part => file.Contains(part, StringComparison.Ordinal));

    private static JsonObject AssetsOf(string[] files) => new(
        from file in files.Order(StringComparer.Ordinal)
        let isManaged = file != Detour.CoreFile && !IsOfRuntime(file)
        where isManaged || file is "libcoreclr.so" or "libcoreclr.dylib" or "coreclr.dll"
        select KeyValuePair.Create($"{Relative}/{file}", (JsonNode?)AssetOf(file, isManaged)));

    private static JsonObject AssetOf(string file, bool isManaged)
    {
        JsonObject asset = new() { ["rid"] = RuntimeInformation.RuntimeIdentifier, ["assetType"] = isManaged ? "runtime" : "native" };
        if (isManaged)
        {
            Version? version = System.Reflection.AssemblyName.GetAssemblyName(Path.Join(Installed, file)).Version;
            (asset["assemblyVersion"], asset["fileVersion"]) = ($"{version}", HighestVersion);
        }

        return asset;
    }
}
