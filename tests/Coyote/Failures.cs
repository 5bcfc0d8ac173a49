using System.Diagnostics;
using System.Runtime.CompilerServices;
using SimGraph.Coyote;
using SimGraph.Runtime;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>Runs functions that are meant to fail.</summary>
internal static class Failures
{
    internal const string Replay = "SIMGRAPH_COYOTE_REPLAY";

    internal static CoyoteTestOptions Few { get; } = new() { Schedules = 40, StepLimit = 1000 };

    internal static string Of(Func<IPlatform, Task> scenario, int schedules = 40) =>
        Assert.Throws<SimulationFailedException>(() => CoyoteTest.Run(scenario, Few with { Schedules = schedules })).Message;

    /// <summary>The place of a line above the caller's, as a report names it.</summary>
    internal static string Above(int lines, [CallerFilePath] string file = "", [CallerLineNumber] int line = 0) =>
        $"{Path.GetFileName(file)}:{line - lines}";

    /// <summary>Runs the current test in a new process, where it must pass, and returns the output.</summary>
    internal static async Task<string> RunAgainAsync(string variable, string value)
    {
        string method = $"{TestContext.Current.TestClass!.TestClassName}.{TestContext.Current.TestMethod!.MethodName}";
        using Process process = Process.Start(new ProcessStartInfo("dotnet", [typeof(Failures).Assembly.Location, "-method", method])
        {
            Environment = { [variable] = value },
            RedirectStandardOutput = true,
        })!;
        string output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.True(process.ExitCode == 0 && output.Contains("Total: 1,", StringComparison.Ordinal), output);
        return output;
    }
}
