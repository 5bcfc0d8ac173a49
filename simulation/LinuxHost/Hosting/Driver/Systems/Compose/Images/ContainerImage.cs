using System.Collections.Immutable;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Servers;

namespace SimGraph.Hosting.Driver.Systems.Compose.Images;

/// <summary>The settings of an image that affect its program.</summary>
/// <param name="Base">The name of the image from which it derives; null if it has no Dockerfile.</param>
internal sealed partial record ContainerImage(string? Base)
{
    public const string ProgramFolder = "/app";
    public const string DefaultPort = "8080";

    private const string PortsVariable = "ASPNETCORE_HTTP_PORTS";
    private const string ApplicationUser = "1654";
    private const int FirstVersionWithDefaultPort = 8;

    public ImmutableSortedDictionary<string, string> Variables { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    public string WorkingFolder { get; init; } = Base is null ? ProgramFolder : "/";

    public IReadOnlyList<string> EntryPoint { get; init; } = [];

    public IReadOnlyList<string> Command { get; init; } = [];

    /// <summary>The <c>HEALTHCHECK</c>, in the form of a Compose file.</summary>
    public ComposeNode? Health { get; init; }

    /// <summary>The real path of the Dockerfile.</summary>
    public string Dockerfile { get; init; } = string.Empty;

    /// <summary>The full paths of <c>VOLUME</c>.</summary>
    public ImmutableList<string> Volumes { get; init; } = [];

    public string? ExposedPort { get; init; }

    /// <summary>The projects or folders that any stage publishes or builds, as paths in the container.</summary>
    public IReadOnlyList<string> BuiltProjects { get; init; } = [];

    public bool HasDotnet => Base is null || DotnetImage().IsMatch(Base);

    /// <summary>Adds the variables that the base image sets. An unknown base image is assumed to listen on the exposed port.</summary>
    public ImmutableSortedDictionary<string, string> AllVariables()
    {
        bool isOfficial = Base is not null && HasDotnet;
        bool isOld = isOfficial
            && int.TryParse(MajorVersion().Match(Base!).Groups[1].Value, out int major) && major < FirstVersionWithDefaultPort;
        return Variables.Clear()
            .Add("DOTNET_RUNNING_IN_CONTAINER", "true")
            .Add(isOld ? "ASPNETCORE_URLS" : PortsVariable, isOld ? "http://+:80" : isOfficial ? DefaultPort : ExposedPort ?? DefaultPort)
            .SetItems(Variables);
    }

    /// <summary>Returns a variable of the base image, to which a Dockerfile may refer.</summary>
    public string? FindBaseVariable(string name) => name switch
    {
        "PATH" => ServerCommand.SystemPath,
        _ when !HasDotnet => null,
        "APP_UID" => ApplicationUser,
        _ => (this with { Variables = Variables.Clear() }).AllVariables().GetValueOrDefault(name),
    };

    [GeneratedRegex(@"(^|/)(dotnet|aspnet|aspnetcore|aspnetcore-build)([/:@]|$)")]
    private static partial Regex DotnetImage();

    [GeneratedRegex(@":([0-9]+)[^/]*$")]
    private static partial Regex MajorVersion();
}
