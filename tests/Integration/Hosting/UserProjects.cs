using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The projects in tests/Programs that are outside the solution, and have the settings of a user's project.</summary>
internal static class UserProjects
{
    /// <summary>Returns the path of the assembly.</summary>
    public static async Task<string> BuildAsync(string folder)
    {
        string project = RepositoryFiles.Find("tests", "Programs", folder);
        var command = new ChildCommand(ChildCommand.Dotnet, ["build", "-c", "Release", "-m:1", "-v", "q"], project, RealTime.NoTimeout);
        ChildResult built = await ChildProcess.RunAsync(command, TestContext.Current.CancellationToken);
        Assert.True(built.ExitCode == 0, string.Join('\n', built.Out.Concat(built.Error)));
        return Path.Join(project, "bin/Release/net10.0", $"{Path.GetFileName(folder)}.dll");
    }
}
