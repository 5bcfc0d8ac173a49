using SimGraph.Hosting.Driver.Builds;

namespace SimGraph.Hosting.Suites.Driver.Builds;

/// <summary>A test assembly that is ready to run.</summary>
/// <param name="Source">The full path of its project, or its own if it was passed directly.</param>
/// <param name="Assembly">Its full path.</param>
internal sealed record BuiltTests(string Source, string Assembly)
{
    /// <summary>The options with which the source gives this assembly again.</summary>
    public BuildOptions Options { get; init; } = new();

    /// <summary>The <c>.runsettings</c> file that the project names, if any.</summary>
    public string? SettingsFile { get; init; }

    /// <summary>For a web project, the folder in and below which its <c>.http</c> files are; null for a project of tests.</summary>
    public string? KeptFolder { get; init; }
}
