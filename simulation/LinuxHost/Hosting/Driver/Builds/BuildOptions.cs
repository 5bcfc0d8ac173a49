namespace SimGraph.Hosting.Driver.Builds;

/// <summary>How a project is built, with the meanings that the options have in <c>dotnet test</c>.</summary>
internal sealed record BuildOptions
{
    public const string Release = "Release";
    public const string Debug = "Debug";

    /// <summary>Null prefers <see cref="Release"/>, in which programs are shipped.</summary>
    public string? Configuration { get; init; }

    /// <summary>Null for the newest one that can run.</summary>
    public string? Framework { get; init; }

    /// <summary>MSBuild properties, as <c>NAME=VALUE</c>.</summary>
    public IReadOnlyList<string> Properties { get; init; } = [];

    public bool SkipsBuild { get; init; }

    public bool SkipsRestore { get; init; }

    /// <summary>The arguments that give these options to <c>simgraph test</c>.</summary>
    public IEnumerable<string> Arguments() =>
    [
        .. Configuration is null ? [] : (string[])["-c", Configuration],
        .. Framework is null ? [] : (string[])["-f", Framework],
        .. Properties.Select(static property => $"-p:{property}"),
        .. SkipsBuild ? ["--no-build"] : (string[])[],
        .. SkipsRestore ? ["--no-restore"] : (string[])[],
    ];
}
