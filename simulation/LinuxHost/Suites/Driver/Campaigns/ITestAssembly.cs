using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>Executes runs of the tests of one assembly. Several threads may call it at once.</summary>
internal interface ITestAssembly
{
    /// <summary>The full path of the assembly.</summary>
    string Path { get; }

    /// <summary>Executes the plans of runs in warm processes.</summary>
    IPlannedScenario Scenario { get; }

    /// <summary>The plan from which <see cref="TestPlan.CaseOf"/> derives those of the runs.</summary>
    TestPlan Plan { get; }

    /// <summary>Executes a run in a warm process.</summary>
    TestRunResult Run(TestRun run, CancellationToken cancellation);

    /// <summary>Executes a run in a new process.</summary>
    /// <param name="run">The run.</param>
    /// <param name="print">Receives each line of output.</param>
    /// <param name="breakAtStep">If set, the process waits for a debugger, and stops before this step.</param>
    /// <param name="cancellation">Kills the process.</param>
    TestRunResult Replay(TestRun run, Action<string>? print, long? breakAtStep, CancellationToken cancellation);
}
