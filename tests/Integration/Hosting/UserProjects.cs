using System.Xml.Linq;
using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The projects in tests/Programs that are outside the solution, and have the settings of a user's project.</summary>
internal sealed class UserProjects
{
    // Starting MSBuild costs more than building a small project, so the projects of this solution are built together.
    private static readonly string Solution = RepositoryFiles.Find("tests", "Integration", "Hosting", "UserProjects.slnx");

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Task> _builds = new(StringComparer.Ordinal);

    /// <summary>Builds a project once for all tests. Returns the usual path of its assembly.</summary>
    public async Task<string> BuildAsync(string folder, params string[] options)
    {
        string project = RepositoryFiles.Find("tests", "Programs", folder);
        bool isListed = XDocument.Load(Solution).Descendants("Project")
            .Any(listed => Path.GetDirectoryName((string?)listed.Attribute("Path")) == $"../../Programs/{folder}");
        string target = isListed ? Solution : project;
        string key = string.Join(' ', [target, .. options]);
        Task build;
        lock (_gate)
        {
            build = _builds[key] = _builds.GetValueOrDefault(key) ?? RunBuildAsync(target, options);
        }

        await build;
        return Path.Join(project, "bin/Release/net11.0", $"{Path.GetFileName(folder)}.dll");
    }

    /// <summary>Builds a project once for all tests. Returns the start of a command that tests this build.</summary>
    public async Task<string[]> TestCommandAsync(string folder)
    {
        await BuildAsync(folder);
        return ["test", RepositoryFiles.Find("tests", "Programs", folder), "--no-build"];
    }

    private static async Task RunBuildAsync(string target, string[] options)
    {
        // A plain `dotnet test` skips the analyzers here too.
        bool isPlain = Environment.GetEnvironmentVariable("CI") is null && Environment.GetEnvironmentVariable("SIMGRAPH_TESTS") is null;
        string[] analyzers = isPlain ? ["-p:RunAnalyzers=false"] : [];
        string[] arguments = ["build", target, "-c", "Release", "-m:1", "-v", "q", .. analyzers, .. options];
        var command = new ChildCommand(ChildCommand.Dotnet, arguments, RepositoryFiles.Find(), RealTime.NoTimeout);
        ChildResult built = await ChildProcess.RunAsync(command, TestContext.Current.CancellationToken);
        Assert.True(built.ExitCode == 0, string.Join('\n', built.Out.Concat(built.Error)));
    }
}
