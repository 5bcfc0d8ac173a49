// A connection does not show whether its test expects a server or a refusal. The test's quiet runs decide, so a campaign and a replay
// agree without an option: a port stays closed for a test that fails with its server, and passes without it.
// So does a port that the test binds itself, because another seed may connect before it listens.

using System.Collections.Concurrent;
using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>Finds the ports of <c>localhost</c> on which a test expects no server. Thread-safe.</summary>
internal sealed class ClosedPorts(Action<string> progress)
{
    private readonly ConcurrentDictionary<string, int[]> _ofTests = [];

    /// <summary>Executes a plan, and asks before it starts a server on a port.</summary>
    public delegate ScenarioOutcome Execution(HostedPlan plan, Predicate<int> isOpen);

    /// <summary>Executes a plan with the servers that its tests expect.</summary>
    /// <param name="plan">A plan with tests.</param>
    /// <param name="isWatched">Whether the caller receives output or events, so that the run must not be repeated.</param>
    /// <param name="execute">Executes the caller's run.</param>
    /// <param name="probe">Executes a quiet run that the caller does not see.</param>
    public ScenarioOutcome Run(HostedPlan plan, bool isWatched, Execution execute, Execution probe)
    {
        TestRun run = TestPlan.RunOf(plan);
        if (run.IsShared)
        {
            ScenarioOutcome shared = ExecuteWithServers(plan, execute, out List<int> opened);
            foreach (string passed in TestResults.Of(shared.Result)?.PassedOnSharedServers ?? [])
            {
                _ofTests.TryAdd(passed, OwnPorts(shared, opened));
            }

            return shared;
        }

        // The first pass of a campaign is its own probe.
        if (!isWatched && run is { Seed: TestRun.QuietSeed, Tests: [var only], NeedsRecording: false }
            && (!_ofTests.ContainsKey(only.Name) || run.SeesRealPaths))
        {
            return Decide(only, plan, execute);
        }

        return execute(plan, port => !run.Tests.Any(test => PortsOf(test, plan, probe).Contains(port)));
    }

    private static ScenarioOutcome ExecuteWithServers(HostedPlan plan, Execution execute, out List<int> opened)
    {
        List<int> ports = [];
        opened = ports;
        return execute(plan, port =>
        {
            ports.Add(port);
            return true;
        });
    }

    private static int[] OwnPorts(ScenarioOutcome outcome, List<int> opened) =>
        [.. TestResults.Of(outcome.Result)?.BoundPorts.Except(opened) ?? []];

    // The servers of a fixture start first, so the later ports are the likelier ones.
    private static IEnumerable<int[]> CandidatesAmong(List<int> ports) => Enumerable.Range(1, ports.Count)
        .Select(count => ports.TakeLast(count).ToArray())
        .Concat(ports.SkipLast(1).Select(static port => new[] { port }));

    private int[] PortsOf(TestMethod test, HostedPlan plan, Execution probe)
    {
        if (!_ofTests.ContainsKey(test.Name))
        {
            var quiet = new TestRun([test], TestRun.QuietSeed) { SeesRealPaths = plan.Test!.SeesRealPaths };
            Decide(test, (HostedPlan)TestPlan.CaseOf(plan, quiet).Plan, probe);
        }

        return _ofTests.GetValueOrDefault(test.Name, []);
    }

    private ScenarioOutcome Decide(TestMethod test, HostedPlan quiet, Execution execute)
    {
        ScenarioOutcome served = ExecuteWithServers(quiet, execute, out List<int> opened);
        TestRunResult? latest = TestResults.Of(served.Result);
        bool hasFailed = latest is { Verdict: TestVerdict.Failed or TestVerdict.Hung }
            || latest?.Signature.StartsWith("outside ", StringComparison.Ordinal) == true;
        foreach (int[] closed in hasFailed ? CandidatesAmong(opened) : [])
        {
            ScenarioOutcome refused = execute(quiet, port => !closed.Contains(port));
            latest = TestResults.Of(refused.Result);
            if (latest is null)
            {
                return refused;
            }

            if (latest.HasPassed)
            {
                // A test that returns early without its server also passes, and its failure must not go unnoticed.
                progress($"{test.Name} fails with a server on localhost:{string.Join(" and ", closed)}, and passes without one, "
                    + "so it gets none. If it needs that server, describe it with --compose.");
                _ofTests[test.Name] = [.. closed, .. OwnPorts(refused, opened)];
                return refused;
            }
        }

        // A run that was stopped decides nothing.
        if (latest is not null)
        {
            _ofTests[test.Name] = OwnPorts(served, opened);
        }

        return served;
    }
}
