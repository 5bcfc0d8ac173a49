// The runtime's own settings apply to an entire operating system process, so all machines of a run share them. They are merged from the
// programs' settings, except for the few that would make a run depend on more than its seed.

using System.Text.Json.Nodes;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Driver.Launching;

internal static class RunConfiguration
{
    private static readonly KeyValuePair<string, JsonNode?>[] Fixed =
    [
        new("System.GC.Concurrent", false),
        new("System.GC.Server", false),
        new("System.Diagnostics.Tracing.EventSource.IsSupported", false),
    ];

    /// <summary>Writes the configuration to a temporary file that is deleted when this process exits, and returns its path.</summary>
    /// <exception cref="FormatException">Two programs need conflicting settings.</exception>
    public static string Write(IEnumerable<HostedCommand> commands)
    {
        var properties = new SortedDictionary<string, JsonNode?>(StringComparer.Ordinal);
        foreach (HostedCommand command in commands)
        {
            foreach ((string name, JsonNode? value) in RuntimeProperties.Read(command.Program).Where(IsShared))
            {
                if (properties.TryGetValue(name, out JsonNode? other)
                    && !JsonNode.DeepEquals(other, value)
                    && !Fixed.Any(known => known.Key == name))
                {
                    throw new FormatException(
                        $"the programs of a run share one runtime, but {command.Program} wants {name} to be {value}, and another {other}");
                }

                properties[name] = value?.DeepClone();
            }
        }

        foreach ((string name, JsonNode? value) in Fixed)
        {
            properties[name] = value?.DeepClone();
        }

        var configuration = new JsonObject
        {
            ["runtimeOptions"] = new JsonObject
            {
                ["tfm"] = "net10.0",
                ["framework"] = new JsonObject { ["name"] = "Microsoft.NETCore.App", ["version"] = "10.0.0" },
                ["configProperties"] = new JsonObject(properties),
            },
        };
        string path = Path.Join(Directory.CreateTempSubdirectory("simgraph-host-").FullName, "run.runtimeconfig.json");
        File.WriteAllText(path, configuration.ToJsonString());
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Directory.Delete(Path.GetDirectoryName(path)!, recursive: true);
        return path;
    }

    private static bool IsShared(KeyValuePair<string, JsonNode?> property) => RuntimeProperties.IsShared(property.Key);
}
