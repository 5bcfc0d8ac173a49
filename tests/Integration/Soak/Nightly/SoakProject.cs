using SimGraph.Soak.Processes;
using SimGraph.SoakScenarios;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>A temporary project folder in which <c>simgraph soak</c> runs a scenario of tests/Programs/SoakScenarios.</summary>
internal sealed class SoakProject : IDisposable
{
    private static readonly TimeSpan Timeout = RealTime.NoTimeout;
    private static readonly FileInfo Scenarios = new(BuiltPrograms.Of("tests/Programs/SoakScenarios", "SimGraph.SoakScenarios"));

    private readonly TemporaryFolder _folder = new();

    public SoakProject()
    {
        Directory.CreateDirectory(PathOf("bin"));
        foreach (string file in Directory.GetFiles(Scenarios.DirectoryName!))
        {
            File.CreateSymbolicLink(PathOf($"bin/{Path.GetFileName(file)}"), file);
        }
    }

    public string Scenario { get; init; } = "files";

    /// <summary>The value of <c>--build</c>.</summary>
    public static string Build => $"test ! -e unbuildable && ln -sfn '{Scenarios.DirectoryName}' bin";

    public string PathOf(string file) => Path.Join(_folder.Path, file);

    public string Read(string file) => File.ReadAllText(PathOf(file));

    public void Write(string file, string text) => File.WriteAllText(PathOf(file), text);

    /// <summary>Switches between the two builds of <see cref="LedgerScenario"/>.</summary>
    public void SetFaulty(bool isFaulty)
    {
        File.Delete(PathOf(LedgerScenario.FaultyDependency));
        if (isFaulty)
        {
            Write(LedgerScenario.FaultyDependency, "a defect");
        }
    }

    /// <summary>Runs a shell command and commits the resulting changes.</summary>
    public async Task CommitAsync(string subject, string change)
    {
        InstalledPrograms.Require("git");
        string line = $"git init -q && {change} && git add -A -- . ':!bin' "
            + $"&& git -c user.name=Test -c user.email=test@example.com -c commit.gpgsign=false commit -q --allow-empty -m '{subject}'";
        ChildResult result = await ChildProcess.RunAsync(
            ChildCommand.Shell(line, _folder.Path, Timeout), TestContext.Current.CancellationToken);
        Assert.True(result.Succeeded, result.Explanation);
    }

    /// <summary>Runs a session, checks its exit code, and returns its output.</summary>
    public async Task<string> SoakAsync(int exitCode, params string[] arguments)
    {
        InstalledPrograms.Require("sh");
        ChildResult result = await ChildProcess.RunAsync(CommandOf(arguments), TestContext.Current.CancellationToken);
        string output = string.Join('\n', result.Out.Concat(result.Error));
        Assert.True(result.ExitCode == exitCode, $"exit code {result.ExitCode}:\n{output}");
        return output;
    }

    public RunningSoak Start(string[] arguments) => new(CommandOf(arguments));

    public void Dispose() => _folder.Dispose();

    private ChildCommand CommandOf(string[] arguments) => new(
        ChildCommand.Dotnet,
        [
            "exec", Path.Join(AppContext.BaseDirectory, "simgraph.dll"), "soak",
            "--assembly", $"bin/{Scenarios.Name}",
            "--scenario", Scenario, "--jobs", "1", .. arguments.Contains("--time") ? [] : new[] { "--time", "1ms" }, .. arguments,
        ],
        _folder.Path,
        Timeout)
    {
        // The scenario does so little that no method is worth compiling a second time.
        Environment = new Dictionary<string, string?> { ["TMPDIR"] = _folder.Path, ["DOTNET_TC_CallCounting"] = "0" },
    };
}
