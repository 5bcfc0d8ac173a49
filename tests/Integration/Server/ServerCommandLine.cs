using System.Diagnostics;
using Xunit;

namespace SimGraph.Tests.Server;

/// <summary>Runs the server's program until it ends by itself.</summary>
internal static class ServerCommandLine
{
    /// <summary>The command that starts the server's program.</summary>
    public static ProcessStartInfo Of(params IEnumerable<string> args)
    {
        ProcessStartInfo start = TestProcess.Dotnet("simgraph-server.dll", args);

        // A test must not report to the collector of the machine that runs it, and the server refuses the settings of test runs.
        foreach (string name in start.Environment.Keys.Where(static name => name.Split('_')[0] is "OTEL" or "SIMGRAPH").ToList())
        {
            start.Environment.Remove(name);
        }

        // A server of a test lives for seconds, too short for profiled code to pay.
        start.Environment["DOTNET_TieredPGO"] = "0";
        return start;
    }

    /// <summary>It must end with that exit code, and say that among other things. Returns all that it said.</summary>
    public static async Task<string> AssertRunsAsync(int exitCode, string says, params string[] args)
    {
        (int actual, string output, string error) = await TestProcess.RunAsync(Of(args));
        string said = output + error;
        Assert.True(
            actual == exitCode && said.Contains(says, StringComparison.Ordinal),
            $"expected exit code {exitCode} and '{says}', but got {actual} and:\n{said}");
        return said;
    }
}
