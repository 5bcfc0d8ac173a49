// An AppHost is a program, so only running it shows its resources. The manifest that it can publish lacks waits, health checks and
// replicas, and describes the deployment: a database that is a container in development may be a cloud service there. The startup hook
// gives each endpoint its simulated address, so connection strings come from the integrations' own code. It uses reflection, because a
// reference to Aspire would fix one version, and add its packages to each build of SimGraph.
//
// The model becomes a Compose document, so overrides, images and recordings need no second implementation. A problem of a resource is
// reported after the files are merged, so an override can omit or repair it.
//
// What an AppHost does after Build does not happen. Raising Aspire's start events would cover more, but their handlers install packages,
// create certificates and provision cloud resources.

using System.Text.Json;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Syntax;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Systems.Aspire;

/// <summary>Finds and builds an Aspire AppHost, and runs it until it has built its application model.</summary>
internal static partial class AppHost
{
    /// <summary>The override file beside an AppHost.</summary>
    public const string SettingsName = "simgraph.yaml";

    /// <summary>Names the file to which the startup hook writes the resources.</summary>
    public const string ResultVariable = "SIMGRAPH_ASPIRE_MODEL";

    /// <summary>Has the id of the process that waits for that file.</summary>
    public const string DriverVariable = "SIMGRAPH_ASPIRE_DRIVER";

    public const string HooksVariable = "DOTNET_STARTUP_HOOKS";
    private const int TimeoutSeconds = 60;


    /// <summary>Whether a file that describes a system is a program, and not a Compose file.</summary>
    public static bool IsProgram(string path) => ProjectBuild.IsProject(path) || ProjectBuild.IsSourceFile(path);

    /// <summary>Returns null if the folder has no AppHost.</summary>
    public static string? FindIn(string folder)
    {
        string[] found = [];
        CacheFiles.Try(() => found = [.. Directory.GetFiles(folder).Where(IsAppHost).Order(StringComparer.Ordinal)]);
        return found.Length <= 1 ? found.FirstOrDefault() : throw new UsageException(
            $"there are several AppHosts in {folder}; pass one of them: {string.Join(", ", found.Select(Path.GetFileName))}");
    }

    /// <summary>Returns a file, followed by its override file if it is an AppHost that has one.</summary>
    public static string[] WithSettings(string file)
    {
        string settings = Path.Join(Path.GetDirectoryName(file), SettingsName);
        return IsProgram(file) && File.Exists(settings) ? [file, settings] : [file];
    }

    /// <exception cref="UsageException">The file is no AppHost, or it does not build, fails or hangs.</exception>
    public static AppModel Read(string project, Action<string>? progress, CancellationToken cancellation)
    {
        // The program runs outside the simulator, where any other than an AppHost would do its real work.
        string name = SourceLine.Shorten(project);
        if (!IsAppHost(project))
        {
            throw new UsageException(!File.Exists(project) ? $"there is no file {name}"
                : $"{name} is not an Aspire AppHost; to run a single program, pass --machine NAME={name}");
        }

        progress?.Invoke($"Building {project}");
        string assembly = ProjectBuild.Run(project, cancellation);
        using var scratch = ScratchFolder.Create();
        using var timeout = new WorkTimeout(TimeSpan.FromSeconds(TimeoutSeconds), process: null, cancellation);
        try
        {
            return Run(project, assembly, scratch.FullName, timeout.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new UsageException(
                $"the AppHost {name} has not completed its application model within {TimeoutSeconds} s; "
                + "nothing is started while it is read, so its code must not wait for a resource");
        }
    }

    /// <summary>See <see cref="LaunchProfile.VariablesOf"/>.</summary>
    internal static Dictionary<string, string> VariablesOfProfile(string project, string? chosen) => LaunchProfile.VariablesOf(
        ProjectBuild.IsSourceFile(project)
            ? Path.ChangeExtension(project, ".run.json")
            : LaunchProfile.PathIn(Path.GetDirectoryName(project)), chosen);

    public static bool IsAppHost(string path)
    {
        bool isMarked = false;
        CacheFiles.Try(() => isMarked = IsProgram(path) && Marker.IsMatch(File.ReadAllText(path)));
        return isMarked;
    }

    private static AppModel Run(string project, string assembly, string scratch, CancellationToken cancellation)
    {
        string result = Path.Join(scratch, "model.json");
        var variables =
            new Dictionary<string, string>(VariablesOfProfile(project, Environment.GetEnvironmentVariable(LaunchProfile.Variable)))
        {
            [HooksVariable] = typeof(AppHost).Assembly.Location,
            [ResultVariable] = result,
            [DriverVariable] = $"{Environment.ProcessId}",

            // Aspire keeps random passwords in the user secrets, which would give each machine other runs.
            ["APPDATA"] = scratch,

            // Without its orchestrator, an AppHost starts nothing even if it never notifies the hook.
            ["DcpPublisher__CliPath"] = Path.Join(scratch, "no-orchestrator"),

            // On a busy machine, an idle thread that spins seems to wait for a processor, and that time does not count for the timeout.
            ["DOTNET_ThreadPool_UnfairSemaphoreSpinLimit"] = "0",
        };

        // The hook needs at least the runtime of SimGraph, whatever the AppHost targets.
        (int code, string output, string error) = ToolProcess.Run(
            ToolProcess.Dotnet, ["exec", "--roll-forward", "LatestMajor", assembly], Path.GetDirectoryName(project)!, cancellation,
            variables);
        CoverageGap[] gaps = GapsOf(assembly);
        if (code == 0 && File.Exists(result))
        {
            return new AppModel(JsonSerializer.Deserialize<AppResource[]>(File.ReadAllText(result))!, gaps);
        }

        string[] lines =
        [
            $"the AppHost {SourceLine.Shorten(project)} has ended with exit code {code} before its application model was read",
            .. ToolProcess.ErrorsIn(string.IsNullOrWhiteSpace(error) ? output : error),
            .. gaps.Select(RunGaps.LineOf),
        ];
        throw new UsageException(string.Join("\n  ", lines));
    }

    private static CoverageGap[] GapsOf(string appHost)
    {
        string? PathOf(string name) =>
            Path.Join(Path.GetDirectoryName(appHost), $"{name}.dll") is var path && File.Exists(path) ? path : null;
        return [.. HookGaps.Of(AspireHooks.Library, HookScope.AppHosts, PathOf)];
    }

    [GeneratedRegex(
        """(^#:sdk\s+|(Sdk|Name)\s*=\s*["'][^"']*)Aspire\.AppHost\.Sdk|<IsAspireHost>\s*true|Include="Aspire\.Hosting\.AppHost["]""",
        RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex Marker { get; }
}
