using System.Text.Json;
using System.Text.Json.Nodes;
using SimGraph.Simulation.Exploration;

namespace SimGraph.InterceptionPatcher;

/// <summary>Lists the patched files in a deps.json, as if they were a package.</summary>
internal static class DependencyFile
{
    private const string Library = "SimGraph.PatchedRuntime/1.0.0";

    /// <summary>Whether the file lists a package or a project.</summary>
    public static bool Lists(string path, string name) => JsonNode.Parse(File.ReadAllText(path))!["libraries"]!.AsObject()
        .Any(library => library.Key.StartsWith($"{name}/", StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns the managed assemblies that the file lists, relative to its folder.</summary>
    public static IEnumerable<string> AssembliesIn(string path)
    {
        JsonNode root = JsonNode.Parse(File.ReadAllText(path))!;
        return
            from library in root["targets"]![(string)root["runtimeTarget"]!["name"]!]!.AsObject()
            where library.Key != Library
            from asset in (library.Value!["runtime"]?.AsObject() ?? []).Concat(library.Value["runtimeTargets"]?.AsObject() ?? [])
            let kind = (string?)asset.Value!["assetType"]
            where kind is null or "runtime"
            select kind is null ? Path.GetFileName(asset.Key) : asset.Key;
    }

    /// <summary>Writes a file that lists nothing else.</summary>
    public static void Create(string path, JsonObject assets)
    {
        string target = $".NETCoreApp,Version=v{Environment.Version.ToString(2)}";
        JsonObject empty = new()
        {
            ["runtimeTarget"] = new JsonObject { ["name"] = target },
            ["targets"] = new JsonObject { [target] = new JsonObject() },
            ["libraries"] = new JsonObject(),
        };
        File.WriteAllText(path, empty.ToJsonString());
        Update(path, assets);
    }

    /// <param name="path">The file. It is not written if it is up to date, so that builds stay incremental.</param>
    /// <param name="assets">The patched files; null removes them.</param>
    public static void Update(string path, JsonObject? assets)
    {
        JsonNode root = JsonNode.Parse(File.ReadAllText(path))!;
        JsonObject target = root["targets"]![(string)root["runtimeTarget"]!["name"]!]!.AsObject();
        JsonObject libraries = root["libraries"]!.AsObject();
        if (JsonNode.DeepEquals(target[Library]?["runtimeTargets"], assets))
        {
            return;
        }

        target.Remove(Library);
        libraries.Remove(Library);
        if (assets is not null)
        {
            target[Library] = new JsonObject { ["runtimeTargets"] = assets };
            libraries[Library] = new JsonObject { ["type"] = "package", ["serviceable"] = false, ["sha512"] = "", ["path"] = "." };
        }

        WholeFile.Write(path, root.ToJsonString(new JsonSerializerOptions { WriteIndented = true }));
    }
}
