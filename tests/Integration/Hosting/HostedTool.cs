using SimGraph.Soak.Processes;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs <c>simgraph</c> in a temporary folder, with the private runtime that the tests share.</summary>
internal sealed class HostedTool : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public HostedTool(PatchingFixture fixture) =>
        Directory.CreateSymbolicLink(Path.Join(Folder, "simgraph"), Path.GetDirectoryName(Path.GetDirectoryName(fixture.Runtime.Dotnet))!);

    public string Folder => _folder.Path;

    public Dictionary<string, string?> Variables { get; } = [];

    /// <summary>Runs a command, checks its exit code, and returns its output.</summary>
    public async Task<string> RunAsync(int exitCode, params string[] words)
    {
        string[] arguments = ["exec", Path.Join(AppContext.BaseDirectory, "simgraph.dll"), .. words];
        var command = new ChildCommand(ChildCommand.Dotnet, arguments, Folder, RealTime.NoTimeout)
        {
            Environment = new Dictionary<string, string?>(Variables) { ["XDG_CACHE_HOME"] = Folder },
        };
        ChildResult result = await ChildProcess.RunAsync(command, TestContext.Current.CancellationToken);
        string output = string.Join('\n', result.Out.Concat(result.Error));
        Assert.True(result.ExitCode == exitCode, $"exit code {result.ExitCode}:\n{output}");
        return output;
    }

    public void Dispose() => _folder.Dispose();
}
