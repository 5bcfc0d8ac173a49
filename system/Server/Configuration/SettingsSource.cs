using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;

namespace SimGraph.Server.Configuration;

/// <summary>The settings of a JSON file, or of the environment.</summary>
internal sealed partial class SettingsSource
{
    public const string Prefix = "SIMGRAPH_";
    private const int FileBytesMax = 1 << 20;
    private readonly string? _path;

    private SettingsSource(string? path, IEnumerable<IConfigurationSection> sections)
    {
        _path = path;
        Settings = [.. sections.SelectMany(Expand)];
    }

    /// <summary>The top-level keys, with each value below <c>Logging</c> as a setting of its own.</summary>
    public IReadOnlyList<IConfigurationSection> Settings { get; }

    public bool IsFile => _path is not null;

    public string Name => _path ?? "the environment";

    /// <param name="variables">The variables that start with <see cref="Prefix"/>, with the prefix removed.</param>
    public static SettingsSource OfEnvironment(IConfiguration variables) =>
        new(null, variables.GetChildren().Where(static variable => !IsForeign(variable)));

    /// <exception cref="FormatException">The file cannot be read, or is not a JSON object.</exception>
    public static SettingsSource OfFile(string path)
    {
        try
        {
            // The length of a pipe is not known in advance.
            using FileStream file = File.OpenRead(path);
            byte[] bytes = new byte[FileBytesMax + 1];
            int length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            using var content = new MemoryStream(bytes, 0, length);
            return length <= FileBytesMax
                ? new SettingsSource(path, new ConfigurationBuilder().AddJsonStream(content).Build().GetChildren())
                : throw new FormatException("it is larger than 1 MiB");
        }
        catch (JsonException exception)
        {
            throw new FormatException(
                $"{path}: invalid JSON at line {exception.LineNumber + 1}, column {exception.BytePositionInLine + 1}", exception);
        }
        catch (Exception exception) when (
            exception is IOException or UnauthorizedAccessException or ArgumentException or FormatException or InvalidOperationException)
        {
            throw new FormatException($"cannot read the configuration file '{path}': {exception.Message}", exception);
        }
    }

    /// <summary>Describes the location of a setting for error messages.</summary>
    public string Locate(IConfigurationSection setting) =>
        IsFile ? $"{_path}: {setting.Path}" : Prefix + setting.Path.Replace(":", "__", StringComparison.Ordinal);

    private static IEnumerable<IConfigurationSection> Expand(IConfigurationSection section) =>
        section.Value is null && section.Path.Split(':')[0].Equals("Logging", StringComparison.OrdinalIgnoreCase)
            ? section.GetChildren().SelectMany(Expand)
            : [section];

    /// <summary>Kubernetes sets variables for each service, and SIMGRAPH_SEED without a port is the seed of a simulation.</summary>
    private static bool IsForeign(IConfigurationSection variable) =>
        ServiceLink().IsMatch(variable.Key)
        || (variable is { Key: "SEED", Value: { } seed } && !seed.Contains(':', StringComparison.Ordinal)
            && !variable.GetChildren().Any());

    [GeneratedRegex("(^|_)(SERVICE_HOST|SERVICE_PORT_.+|PORT|PORT_[0-9]+_.+)$")]
    private static partial Regex ServiceLink();
}
