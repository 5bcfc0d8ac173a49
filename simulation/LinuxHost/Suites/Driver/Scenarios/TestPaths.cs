// Tests see their repository at /app, so that a run is the same in every clone. That fails a test that looks for the folder by its name,
// or compares a path with one that the compiler has stored. Only such a test receives real paths. Its quiet runs decide, so a campaign
// and a replay agree without an option.

using System.Collections.Concurrent;
using System.Text;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Driver.Scenarios;

/// <summary>Finds the tests that fail because they do not see real paths.</summary>
internal sealed class TestPaths
{
    private readonly ConcurrentDictionary<string, bool> _namesItsFolder = [];
    private readonly ConcurrentDictionary<string, bool> _needsRealPaths = [];

    /// <summary>Executes a plan with the paths that its tests need.</summary>
    /// <param name="plan">A plan with tests.</param>
    /// <param name="isWatched">Whether the caller receives output or events, so that the run must not be repeated.</param>
    /// <param name="execute">Executes the caller's run.</param>
    /// <param name="probe">Executes a quiet run that the caller does not see.</param>
    public ScenarioOutcome Run(
        TestPlan plan, bool isWatched, Func<TestPlan, ScenarioOutcome> execute, Func<TestPlan, ScenarioOutcome> probe)
    {
        TestRun run = TestPlan.RunOf(plan);
        if (plan.Http is not null || !_namesItsFolder.GetOrAdd(plan.WorkloadPath()!, NamesItsFolder))
        {
            return execute(plan);
        }

        if (run.IsShared)
        {
            ScenarioOutcome shared = execute(plan);
            foreach (string passed in TestResults.Of(shared.Result)?.PassedOnSharedServers ?? [])
            {
                _needsRealPaths.TryAdd(passed, false);
            }

            return shared;
        }

        // The first run of a test in a campaign is quiet, so it serves as the probe itself.
        if (!isWatched && run is { Seed: TestRun.QuietSeed, Tests: [var only], NeedsRecording: false, Interruptions: null }
            && !_needsRealPaths.ContainsKey(only.Name))
        {
            return Decide(only, plan, execute);
        }

        foreach (TestMethod test in run.Tests.Where(test => !_needsRealPaths.ContainsKey(test.Name)))
        {
            Decide(test, (TestPlan)TestPlan.CaseOf(plan, new TestRun([test], TestRun.QuietSeed)).Plan, probe);
        }

        return execute(run.Tests.Any(test => _needsRealPaths.GetValueOrDefault(test.Name)) ? WithRealPaths(plan) : plan);
    }

    private static TestPlan WithRealPaths(TestPlan plan) => plan with { Test = plan.Test with { SeesRealPaths = true } };

    // Saves the probes in most suites. String literals are in UTF-16, and a full path contains the name too.
    private static bool NamesItsFolder(string assembly)
    {
        string folder = Path.GetDirectoryName(Path.GetFullPath(assembly))!;
        byte[] name = Encoding.Unicode.GetBytes(Path.GetFileName(SourceTree.Of(folder)) ?? string.Empty);
        return name is not [] && OwnAssemblies.Of(assembly).Select(own => Path.Join(folder, $"{own}.dll")).Union([assembly])
            .Any(file => File.Exists(file) && File.ReadAllBytes(file).AsSpan().IndexOf(name) >= 0);
    }

    private ScenarioOutcome Decide(TestMethod test, TestPlan quiet, Func<TestPlan, ScenarioOutcome> execute)
    {
        ScenarioOutcome usual = execute(quiet);
        TestRunResult? first = TestResults.Of(usual.Result);
        ScenarioOutcome last = first is { Verdict: TestVerdict.Failed } ? execute(WithRealPaths(quiet)) : usual;
        if (TestResults.Of(last.Result) is not { Verdict: not TestVerdict.NotSimulated } second)
        {
            // A limit may have ended the run, so the next one decides.
            return last;
        }

        // A flaky test may find its folder, and then fail for another reason.
        bool differs = _needsRealPaths[test.Name] = second.Signature != first!.Signature;
        return differs ? last : usual;
    }
}
