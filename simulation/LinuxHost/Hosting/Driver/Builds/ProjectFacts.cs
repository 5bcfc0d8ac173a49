using System.Text.Json.Nodes;

namespace SimGraph.Hosting.Driver.Builds;

/// <summary>What MSBuild reports about a project.</summary>
internal sealed class ProjectFacts(JsonNode result)
{
    public static IEnumerable<string> Query =>
    [
        "-getItem:PackageReference,ProjectReference", "-getProperty:UsingMicrosoftNETSdkWeb,OutputType",
        "-getProperty:TargetPath,TargetFramework,TargetFrameworks,IsTestProject,UsingMSTestSdk,RunSettingsFilePath,VSTestSetting",
        "-getProperty:TargetFrameworkIdentifier,TargetFrameworkVersion,TargetPlatformIdentifier,UsingMicrosoftNETSdk",
    ];

    /// <summary>Null if the project has several frameworks, and none was chosen.</summary>
    public string? Assembly => Property("TargetPath");

    public bool NeedsFramework => Property("TargetFramework") is null;

    public string Frameworks => Property("TargetFramework") ?? Property("TargetFrameworks")
        ?? (Property("UsingMicrosoftNETSdk") is null ? ".NET Framework" : "an empty TargetFramework");

    /// <summary>A single framework may have any alias, and one for Windows runs on Linux unless it has a user interface.</summary>
    public string[] Runnable => !NeedsFramework && Property("TargetPlatformIdentifier")?.ToUpperInvariant() is null or "WINDOWS"
        && TargetFrameworks.Runnable($"{Property("TargetFrameworkIdentifier")}{Property("TargetFrameworkVersion")?.TrimStart('v')}") is [_]
        ? [Frameworks] : TargetFrameworks.Runnable(Frameworks);

    public string? SettingsFile => (Property("VSTestSetting") ?? Property("RunSettingsFilePath"))?.Replace('\\', '/');

    /// <summary>Null if only its packages can show that.</summary>
    public bool? IsTestProject => bool.TryParse(Property("IsTestProject") ?? Property("UsingMSTestSdk"), out bool value) ? value : null;

    public bool IsWebApplication => Property("UsingMicrosoftNETSdkWeb") is not null && Property("OutputType") != "Library";

    public IEnumerable<string> References =>
        (result["Items"]?["ProjectReference"] as JsonArray ?? []).Select(static project => $"{project?["FullPath"]}");

    public IEnumerable<string> Packages =>
        (result["Items"]?["PackageReference"] as JsonArray ?? []).Select(static package => $"{package?["Identity"]}");

    private string? Property(string name) => ((string?)result["Properties"]?[name])?.Trim() is [_, ..] value ? value : null;
}
