using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Driver.Builds;

/// <summary>Evaluates or builds a project file or a single C# file with the .NET SDK.</summary>
internal static partial class ProjectBuild
{
    // Source generators and suppressors still run. The SDK notes such a build, so the user's next one compiles again, with its warnings.
    private const string NoAnalyzers = "-property:RunAnalyzers=false";

    // No build server may outlive the command, so MSBuild and the compiler spend much of their short lives on compiling themselves.
    // The numbers are hexadecimal.
    private static readonly (string Name, string Value)[] ShortLivedSettings =
    [
        ("DOTNET_TieredPGO", "0"),
        ("DOTNET_TC_CallCountThreshold", "400"),
        ("DOTNET_EnableWriteXorExecute", "0"),
        ("DOTNET_gcServer", "0"),
        ("DOTNET_gcConcurrent", "0"),
        ("DOTNET_GCgen0size", "4000000"),
    ];

    public static bool IsProject(string path) => Path.GetExtension(path) is ".csproj" or ".fsproj" or ".vbproj";

    public static bool IsSourceFile(string path) => Path.GetExtension(path) == ".cs";

    /// <summary>Builds a program as it is shipped, and returns the path of its assembly.</summary>
    /// <exception cref="UsageException">The project does not build.</exception>
    public static string Run(string project, CancellationToken cancellation, bool skipsBuild = false)
    {
        var options = new BuildOptions { SkipsBuild = skipsBuild };
        (ProjectFacts? facts, string? errors) = Invoke(project, options, cancellation);
        if (facts is { NeedsFramework: true, Runnable: [var newest, ..] })
        {
            (facts, errors) = Invoke(project, options with { Framework = newest }, cancellation);
        }

        return errors is null && facts?.Assembly is { } assembly ? assembly
            : throw new UsageException($"{project} does not build:\n  {errors ?? $"none of {facts?.Frameworks} can run here"}");
    }

    /// <summary>With <see cref="BuildOptions.SkipsBuild"/>, it only evaluates the project, which needs no restore.</summary>
    /// <exception cref="UsageException">The project cannot be loaded, or does not build.</exception>
    public static ProjectFacts Run(string project, BuildOptions options, CancellationToken cancellation) =>
        Invoke(project, options, cancellation) switch
        {
            ({ } facts, null) => facts,
            var (_, errors) =>
                throw new UsageException($"{project} {(options.SkipsBuild ? "cannot be loaded" : "does not build")}:\n  {errors}"),
        };

    /// <summary>Finds the cause in the output of the SDK, which mentions a missing version only after general advice.</summary>
    internal static string ReasonIn(string output) => MissingSdk().Match(output) is { Success: true, Groups: var parts }
        ? $"{parts[2].Value.Trim()} requires the .NET SDK {parts[1]}, which is not installed"
        : string.Join("\n  ", ToolProcess.ErrorsIn(output));

    [GeneratedRegex(@"Requested SDK version: (\S+)\s+global\.json file: (.+)")]
    private static partial Regex MissingSdk();

    private static (ProjectFacts? Facts, string? Errors) Invoke(string project, BuildOptions options, CancellationToken cancellation)
    {
        List<string> arguments = options.SkipsBuild ? ["msbuild", project, "-nodeReuse:false"]
            : ["build", project, "--disable-build-servers", "-target:Build", .. options.SkipsRestore ? ["--no-restore"] : (string[])[]];
        arguments.AddRange([$"-property:Configuration={options.Configuration ?? BuildOptions.Release}", .. ProjectFacts.Query]);

        // The user's properties come later, and so take precedence.
        arguments.Add(NoAnalyzers);
        arguments.AddRange(options.Properties.Select(static property => $"-property:{property}"));
        if (options.Framework is { } framework)
        {
            arguments.Add(options.SkipsBuild ? $"-property:TargetFramework={framework}" : $"--framework={framework}");
        }

        Dictionary<string, string> settings =
            ShortLivedSettings.Where(static setting => Environment.GetEnvironmentVariable(setting.Name) is null).ToDictionary();
        (int code, string output, string error) =
            ToolProcess.Run(ToolProcess.Dotnet, arguments, Path.GetDirectoryName(project)!, cancellation, settings);
        return JsonIn(output) is { } result ? (new ProjectFacts(result), code == 0 ? null : ReasonIn(error))
            : (null, ReasonIn($"{error}\n{output}"));
    }

    // The result begins a line. Warnings of the restore can precede it.
    private static JsonNode? JsonIn(string output)
    {
        try
        {
            int start = $"\n{output}".LastIndexOf("\n{", StringComparison.Ordinal);
            return start >= 0 ? JsonNode.Parse(output[start..]) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
