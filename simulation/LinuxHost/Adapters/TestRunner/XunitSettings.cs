using System.Reflection;
using System.Text.Json;

namespace SimGraph.TestRunner;

/// <summary>What the author of an xunit assembly, of any version, has said about parallelism and order.</summary>
internal sealed class XunitSettings(Assembly assembly)
{
    private readonly bool _isParallel = ReadIsParallel(assembly);

    /// <summary>Returns the name of a test collection, or null if its tests never run beside others.</summary>
    public string? GroupOf(string collection, Type? definition) =>
        _isParallel && Argument(definition?.GetCustomAttributesData(), "CollectionDefinition", "DisableParallelization") is not true
            ? collection : null;

    public bool IsOrdered(Type? testClass, Type? definition) => assembly.GetCustomAttributesData()
        .Concat(AttributesOf(definition)).Concat(AttributesOf(testClass))
        .SelectMany(static attribute => attribute.AttributeType.GetInterfaces().Append(attribute.AttributeType))
        .Any(static type => type.Name.Split('`')[0].TrimStart('I') is "TestCaseOrdererAttribute" or "TestMethodOrdererAttribute");

    private static IEnumerable<CustomAttributeData> AttributesOf(Type? type) =>
        type is null ? [] : type.GetCustomAttributesData().Concat(AttributesOf(type.BaseType));

    // The file takes precedence over the attributes.
    private static bool ReadIsParallel(Assembly assembly)
    {
        IList<CustomAttributeData> attributes = assembly.GetCustomAttributesData();
        Dictionary<string, string> file = ReadFile(assembly);
        bool isEnabled = file.TryGetValue("parallelMode", out string? mode) ? !mode.Equals("none", StringComparison.OrdinalIgnoreCase)
            : file.TryGetValue("parallelizeTestCollections", out string? value) ? value != bool.FalseString
            : Argument(attributes, "CollectionBehavior", "DisableTestParallelization") is not true && !HasModeNone(attributes);
        object? threads = file.GetValueOrDefault("maxParallelThreads")
            ?? Argument(attributes, "CollectionBehavior", "MaxParallelThreads") ?? Argument(attributes, "Parallelization", "MaxThreads");
        return isEnabled && threads is not ("1" or 1);
    }

    private static bool HasModeNone(IList<CustomAttributeData> attributes) =>
        Find(attributes, "Parallelization", "Mode") is { Value: { } mode } argument && Enum.GetName(argument.ArgumentType, mode) == "None";

    private static Dictionary<string, string> ReadFile(Assembly assembly)
    {
        var settings = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        string[] names = [$"{assembly.GetName().Name}.xunit.runner.json", "xunit.runner.json"];
        if (names.Select(static name => Path.Join(AppContext.BaseDirectory, name)).FirstOrDefault(File.Exists) is not { } path)
        {
            return settings;
        }

        try
        {
            var options = new JsonDocumentOptions { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };
            using JsonDocument document = JsonDocument.Parse(File.ReadAllText(path), options);
            foreach (JsonProperty property in document.RootElement.EnumerateObject())
            {
                settings[property.Name] = property.Value.ToString();
            }
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            // xunit ignores a malformed file too.
        }

        return settings;
    }

    private static object? Argument(IList<CustomAttributeData>? attributes, string attribute, string name) =>
        Find(attributes, attribute, name)?.Value;

    private static CustomAttributeTypedArgument? Find(IList<CustomAttributeData>? attributes, string attribute, string name) => attributes
        ?.Where(one => one.AttributeType.Name.Split('`')[0] == $"{attribute}Attribute").SelectMany(static one => one.NamedArguments)
        .Where(argument => argument.MemberName == name).Select(static argument => (CustomAttributeTypedArgument?)argument.TypedValue)
        .FirstOrDefault();
}
