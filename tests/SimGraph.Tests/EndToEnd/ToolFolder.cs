using SimGraph.Soak.Processes;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.EndToEnd;

/// <summary>A working folder in which <c>simgraph</c> runs as for a new user, with empty caches.</summary>
public sealed class ToolFolder : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public string Cache => Path.Join(_folder.Path, "simgraph");

    /// <summary>Runs a command, checks its exit code, and returns its output.</summary>
    public async Task<string> RunAsync(int exitCode, params string[] words)
    {
        string[] arguments = ["exec", Path.Join(AppContext.BaseDirectory, "simgraph.dll"), .. words];
        var command = new ChildCommand(ChildCommand.Dotnet, arguments, _folder.Path, RealTime.NoTimeout)
        {
            Environment = new Dictionary<string, string?>
            {
                ["XDG_CACHE_HOME"] = _folder.Path,
                ["SIMGRAPH_PULL"] = "never",

                // These commands end before optimized code would pay.
                ["DOTNET_TC_QuickJit"] = "1",
                ["DOTNET_TieredPGO"] = "0",
                ["DOTNET_EnableWriteXorExecute"] = "0",
            },
        };
        ChildResult result = await ChildProcess.RunAsync(command, TestContext.Current.CancellationToken);
        string output = string.Join('\n', result.Out.Concat(result.Error));
        Assert.True(result.ExitCode == exitCode, $"exit code {result.ExitCode}:\n{output}");
        return output;
    }

    public void Dispose() => _folder.Dispose();
}
