// Coyote controls only code that it has rewritten, but the other tests of a project must run the original code. So the build keeps
// rewritten copies in a folder of their own, this assembly among them. A test finds the counterpart of its function there, and lets the
// copy of the engine explore it.

using System.Runtime.CompilerServices;
using SimGraph.Coyote.Loading;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Suites;
using SimGraph.Simulation.Testing;

namespace SimGraph.Coyote;

/// <summary>
/// Runs a function in any test framework on many schedules, or interleavings of its threads. Coyote can switch threads at each task, lock,
/// atomic operation and access to memory. <c>SIMGRAPH_COYOTE_REPLAY=FILE</c> replays the trace of a failure.
/// </summary>
public static class CoyoteTest
{
    // Coyote and the code under test have static state.
    private static readonly object OneAtATime = new();

    /// <summary>Runs the same schedules on every machine, and prints how many.</summary>
    /// <param name="scenario">
    /// Called once per schedule, with a new platform in memory whose virtual time advances when all tasks wait. Create the objects under
    /// test in it, and stop them before it returns.
    /// </param>
    /// <param name="options">Null for the defaults.</param>
    /// <param name="test">Name of the test method: filled in by the compiler.</param>
    /// <exception cref="SimulationFailedException">
    /// A schedule threw, deadlocked, did not end, left a task behind, or made a call that Coyote cannot control.
    /// </exception>
    /// <exception cref="ArgumentException">The function captures a value that cannot be passed to rewritten code.</exception>
    /// <exception cref="InvalidOperationException">The build has not rewritten the function's assembly, or not patched .NET.</exception>
    [TestEntryPoint]
    public static void Run(Func<IPlatform, Task> scenario, CoyoteTestOptions? options = null, [CallerMemberName] string test = "")
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentException.ThrowIfNullOrEmpty(test);
        options ??= new CoyoteTestOptions();
        var identity = TestIdentity.Of(scenario, test);
        identity = identity with { Name = options.Name ?? identity.Name };
        var subject = new SuiteTest(identity.Method, identity.Name, name => Explore(scenario, identity with { Name = name }, options));
        if (!ScenarioCollector.TryCollectSubject(subject))
        {
            Explore(scenario, identity, options);
        }
    }

    private static void Explore(Func<IPlatform, Task> scenario, TestIdentity identity, CoyoteTestOptions options)
    {
        if (DotNetCode.IsSimulated)
        {
            HostedCoyoteTest.Run(scenario, identity.Name);
            return;
        }

        lock (OneAtATime)
        {
            (uint? seed, bool isLiveness, string text) =
                AssertionScopes.Without(() => RewrittenCopies.Of(identity.Program).Explore(scenario, identity, options));
            if (seed is not null)
            {
                // Some frameworks print the violation too, so it has only the first line.
                var violation = new Violation(
                    isLiveness ? ViolationClass.Liveness : ViolationClass.Safety, "coyote.schedule", text.Split('\r', '\n')[0]);
                throw new SimulationFailedException(text, violation, seed);
            }

            TestOutput.WriteLine(text);
        }
    }
}
