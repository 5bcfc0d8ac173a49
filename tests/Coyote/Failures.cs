using System.Runtime.CompilerServices;
using SimGraph.Coyote;
using SimGraph.Runtime;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>Runs functions that are meant to fail.</summary>
internal static class Failures
{
    internal static CoyoteTestOptions Few { get; } = new() { Schedules = 40, StepLimit = 1000 };

    internal static string Of(Func<IPlatform, Task> scenario) =>
        Assert.Throws<SimulationFailedException>(() => CoyoteTest.Run(scenario, Few)).Message;

    /// <summary>The place of a line above the caller's, as a report names it.</summary>
    internal static string Above(int lines, [CallerFilePath] string file = "", [CallerLineNumber] int line = 0) =>
        $"{Path.GetFileName(file)}:{line - lines}";
}
