using System.Diagnostics;
using SimGraph.Runtime.Network;
using Xunit;

namespace SimGraph.Tests.Server;

/// <summary>Runs server commands that exit on their own.</summary>
internal static class ServerCommandLine
{
    public static ProcessStartInfo Of(params IEnumerable<string> args)
    {
        ProcessStartInfo start = TestProcess.Dotnet("simgraph-server.dll", args);

        // A test must not export to the host's collector, and the server rejects the SIMGRAPH_ variables that configure test runs.
        foreach (string name in start.Environment.Keys.Where(static name => name.Split('_')[0] is "OTEL" or "SIMGRAPH").ToList())
        {
            start.Environment.Remove(name);
        }

        return start;
    }

    public static Task InitAsync(NetworkAddress member) =>
        AssertRunsAsync(0, "the cluster exists", "init", "--from", $"{member}", "--time-limit", "1h");

    /// <summary>Asserts the exit code and that the output contains the expected text. Returns stdout followed by stderr.</summary>
    public static async Task<string> AssertRunsAsync(int exitCode, string expected, params string[] args)
    {
        (int actual, string output, string error) = await TestProcess.RunAsync(Of(args));
        string text = output + error;
        Assert.True(
            actual == exitCode && text.Contains(expected, StringComparison.Ordinal),
            $"expected exit code {exitCode} and '{expected}', but got {actual} and:\n{text}");
        return text;
    }
}
