// The runtime's own settings apply to an entire operating system process, so all machines of a run share them. They are merged from the
// programs' settings, except for the few that would make a run depend on more than its seed.

using System.Text.Json.Nodes;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Driver.Launching;

internal static class RunConfiguration
{
    private static readonly KeyValuePair<string, JsonNode?>[] Fixed =
    [
        new("System.GC.Concurrent", false),
        new("System.GC.Server", false),
        new("System.Diagnostics.Tracing.EventSource.IsSupported", false),

        // The simulator generates code. PublishAot, the default of a single C# file, switches that off.
        new("System.Runtime.CompilerServices.RuntimeFeature.IsDynamicCodeSupported", true),

        // Reflection would compile a stub at the second call of each method, and again after a collection has discarded it.
        new("Switch.System.Reflection.ForceInterpretedInvoke", true),

        // An assembly that is first loaded during a deserialization is written to the cache by the same thread.
        new("Switch.System.Runtime.Serialization.SerializationGuard.AllowFileWrites", true),
    ];

    // These switches remove a feature to make a program smaller. Another program may need it, so they apply only if all programs agree.
    private static readonly string[] FeatureSwitches =
    [
        "System.ComponentModel.DefaultValueAttribute.IsSupported", "System.Diagnostics.Debugger.IsSupported",
        "System.Diagnostics.StackTrace.IsSupported", "System.Globalization.Invariant", "System.Globalization.PredefinedCulturesOnly",
        "System.Resources.ResourceManager.AllowCustomResourceTypes", "System.Resources.UseSystemResourceKeys",
        "System.StartupHookProvider.IsSupported", "System.TimeZoneInfo.Invariant",
    ];

    /// <summary>Writes the configuration to a temporary file that is deleted when this process exits, and returns its path.</summary>
    /// <exception cref="UsageException">Two programs need conflicting settings.</exception>
    public static string Write(IEnumerable<HostedCommand> commands)
    {
        var properties = new SortedDictionary<string, JsonNode?>(StringComparer.Ordinal);
        (string Program, JsonObject Settings)[] programs = [.. commands.Select(static command => command.Program)
            .Where(static program => File.Exists(Path.ChangeExtension(program, ".runtimeconfig.json")))
            .Select(static program => (program, RuntimeProperties.Read(program)))];
        string[] disputed = Array.FindAll(FeatureSwitches, name => programs.DistinctBy(one => one.Settings[name]?.ToString()).Count() > 1);
        foreach ((string program, JsonObject settings) in programs)
        {
            foreach ((string name, JsonNode? value) in settings.Where(one => IsShared(one) && !disputed.Contains(one.Key)))
            {
                if (properties.TryGetValue(name, out JsonNode? other)
                    && !JsonNode.DeepEquals(other, value)
                    && !Fixed.Any(known => known.Key == name))
                {
                    throw new UsageException(
                        $"the programs of a run share one runtime, but {program} wants {name} to be {value}, and another {other}");
                }

                properties[name] = value?.DeepClone();
            }
        }

        foreach ((string name, JsonNode? value) in Fixed)
        {
            properties[name] = value?.DeepClone();
        }

        if (!RegionalData.HasIcu && !properties.ContainsKey("System.Globalization.AppLocalIcu"))
        {
            properties["System.Globalization.Invariant"] = true;
        }

        var configuration = new JsonObject
        {
            ["runtimeOptions"] = new JsonObject
            {
                // A private runtime contains only one version.
                ["rollForward"] = "Major",
                ["framework"] = new JsonObject { ["name"] = "Microsoft.NETCore.App", ["version"] = "11.0.0" },
                ["configProperties"] = new JsonObject(properties),
            },
        };
        var folder = ScratchFolder.Create();
        string path = Path.Join(folder.FullName, "run.runtimeconfig.json");
        File.WriteAllText(path, configuration.ToJsonString());
        AppDomain.CurrentDomain.ProcessExit += (_, _) => folder.Dispose();
        return path;
    }

    private static bool IsShared(KeyValuePair<string, JsonNode?> property) => RuntimeProperties.IsShared(property.Key);
}
