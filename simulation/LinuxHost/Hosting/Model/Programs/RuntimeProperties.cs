// Properties that the runtime itself reads, such as System.GC.*, apply to all machines. System.Globalization.Invariant applies only if all
// programs set it. Dynamic code is always supported, also with PublishAot. The runtime's own DOTNET_ variables and native libraries such as
// OpenSSL use the environment of simgraph.

using System.Text.Json;
using System.Text.Json.Nodes;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>The values that <see cref="AppContext.GetData"/> returns when a program starts.</summary>
internal static class RuntimeProperties
{
    // The runtime and its core library read these once for the operating system process.
    private static readonly string[] SharedPrefixes =
    [
        "System.ComponentModel.DefaultValueAttribute.", "System.Diagnostics.Debugger.", "System.Diagnostics.StackTrace.",
        "System.Diagnostics.Tracing.", "System.GC.", "System.Globalization.", "System.IO.DisableFileLocking",
        "System.Reflection.Metadata.MetadataUpdater.", "System.Resources.", "System.Runtime.", "System.StartupHookProvider.",
        "System.Text.Encoding.", "System.Threading.", "System.TimeZoneInfo.", "Switch.System.Diagnostics.", "Switch.System.Globalization.",
        "Switch.System.Reflection.", "Switch.System.Runtime.Serialization.SerializationGuard",
    ];

    /// <summary>Whether a property has one value for all machines of a run. Each process has its own thread pool.</summary>
    public static bool IsShared(string name) =>
        name is not ("System.Threading.ThreadPool.MinThreads" or "System.Threading.ThreadPool.MaxThreads")
        && SharedPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>The properties in the program's runtimeconfig.json.</summary>
    /// <exception cref="UsageException">The file is malformed.</exception>
    public static JsonObject Read(string program) => OptionsOf(program)["configProperties"] as JsonObject ?? [];

    /// <summary>The shared frameworks that a program needs or includes.</summary>
    public static IEnumerable<(string? Name, string? Version, int Major)> FrameworksOf(string program)
    {
        JsonObject options = OptionsOf(program);
        JsonNode?[] frameworks = [options["framework"], .. (options["frameworks"] ?? options["includedFrameworks"]) as JsonArray ?? []];
        return from framework in frameworks.OfType<JsonObject>()
               let version = framework["version"]?.ToString()
               select (framework["name"]?.ToString(), version, int.TryParse(version?.Split('.')[0], out int major) ? major : 0);
    }

    /// <summary>The earliest major version of .NET that runs all programs; 0 if none names a version.</summary>
    public static int MajorOf(params IEnumerable<string> programs) =>
        programs.SelectMany(FrameworksOf).Select(static framework => framework.Major).DefaultIfEmpty().Max();

    private static JsonObject OptionsOf(string program)
    {
        string path = Path.ChangeExtension(program, ".runtimeconfig.json");
        if (!File.Exists(path))
        {
            return [];
        }

        try
        {
            return JsonNode.Parse(File.ReadAllText(path))?["runtimeOptions"] as JsonObject ?? [];
        }
        catch (JsonException exception)
        {
            throw new UsageException($"{path}: {exception.Message}");
        }
    }

    /// <summary>The program's properties that are not shared, and those that the .NET host derives from its files.</summary>
    /// <param name="program">The path of the assembly that contains <c>Main</c>.</param>
    /// <param name="frameworks">The folders of the frameworks that the program uses.</param>
    /// <param name="assemblies">The paths of all assemblies that the program can load by name.</param>
    public static Dictionary<string, string> Of(string program, string[] frameworks, IEnumerable<string> assemblies)
    {
        string folder = $"{Path.GetDirectoryName(program)}/";
        IEnumerable<string> dependencies = frameworks.Reverse().SelectMany(static one => Directory.GetFiles(one, "*.deps.json"));
        var properties = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["APP_CONTEXT_BASE_DIRECTORY"] = folder,
            ["APP_CONTEXT_DEPS_FILES"] =
                string.Join(';', dependencies.Prepend(Path.ChangeExtension(program, ".deps.json")).Where(File.Exists)),
            ["NATIVE_DLL_SEARCH_DIRECTORIES"] = $"{folder}:{frameworks[0]}/:",
            ["PLATFORM_RESOURCE_ROOTS"] = $"{folder}:",
            ["TRUSTED_PLATFORM_ASSEMBLIES"] = string.Join(':', assemblies),
        };
        foreach ((string name, JsonNode? value) in Read(program).Where(static property => !IsShared(property.Key)))
        {
            properties[name] = value?.GetValueKind() == JsonValueKind.String ? (string)value! : value?.ToJsonString() ?? "null";
        }

        return properties;
    }
}
