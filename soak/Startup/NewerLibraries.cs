// A project may use the packages of a later .NET, such as Microsoft.Extensions.Hosting. They replace assemblies of the framework and
// of this program, which only the start of a process can arrange, with a deps.json that lists them.

using System.Reflection;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Startup;

/// <summary>The libraries of .NET beside a user's assembly that are newer than the runtime.</summary>
internal static class NewerLibraries
{
    private const string Library = "SimGraph.NewerLibraries/1.0.0";

    public static string[] In(string folder) => Array.FindAll(Directory.GetFiles(folder, "*.dll"), IsNewer);

    /// <summary>Returns a deps.json whose paths begin at the root of the file system; null if there is no such library.</summary>
    public static string? DependencyFileOf(string folder) => In(folder) is [_, ..] files ? Write(files, Path.GetPathRoot(folder)!) : null;

    private static bool IsNewer(string file)
    {
        try
        {
            return Path.GetFileName(file).Split('.') is ["System", ..] or ["Microsoft", "Extensions" or "AspNetCore", ..]
                && AssemblyName.GetAssemblyName(file).Version?.Major > Environment.Version.Major;
        }
        catch (BadImageFormatException)
        {
            return false;
        }
    }

    // The host looks for other assets than those of one platform by their file names, and would find this program's own.
    private static string Write(string[] files, string root)
    {
        var assets = new JsonObject(files.Order(StringComparer.Ordinal).Select(file => KeyValuePair.Create<string, JsonNode?>(
            Path.GetRelativePath(root, file).Replace('\\', '/'),
            new JsonObject
            {
                ["rid"] = RuntimeInformation.RuntimeIdentifier,
                ["assetType"] = "runtime",
                ["assemblyVersion"] = $"{AssemblyName.GetAssemblyName(file).Version}",
            })));
        string text = $$"""
            {
              "runtimeTarget": { "name": ".NETCoreApp" },
              "targets": { ".NETCoreApp": { "{{Library}}": { "runtimeTargets": {{assets.ToJsonString()}} } } },
              "libraries": { "{{Library}}": { "type": "package", "serviceable": false, "sha512": "", "path": "." } }
            }
            """;
        string name = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
        string path = Path.Join(CacheFiles.FolderOfUser(), "libraries", $"{name}.deps.json");
        if (!File.Exists(path))
        {
            WholeFile.Write(path, text);
        }

        return path;
    }
}
