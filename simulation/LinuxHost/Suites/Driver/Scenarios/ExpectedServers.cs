// A connection does not show whether its test expects a server or a refusal, nor does a login show whether it expects its database.
// The test's quiet runs decide, so a campaign and a replay agree without an option.
//
// A port stays closed for a test that fails with a server there and passes without it. The server is tried first, because trying the
// refusal first would double the first runs of every suite that needs one. So a test that passes either way gets the server.

using System.Collections.Concurrent;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Suites.Driver.Scenarios;

/// <summary>Finds what a test expects on the ports of <c>localhost</c>. Thread-safe.</summary>
internal sealed class ExpectedServers
{
    private readonly ConcurrentDictionary<string, Expectation> _ofTests = [];

    /// <summary>Executes a plan, and asks before it starts a server on a port.</summary>
    public delegate ScenarioOutcome Execution(TestPlan plan, Func<int, PortSetup> setupOf);

    /// <summary>Executes a plan with the servers that its tests expect.</summary>
    /// <param name="plan">A plan with tests.</param>
    /// <param name="isWatched">Whether the caller receives output or events, so that the run must not be repeated.</param>
    /// <param name="execute">Executes the caller's run.</param>
    /// <param name="probe">Executes a quiet run that the caller does not see.</param>
    public ScenarioOutcome Run(TestPlan plan, bool isWatched, Execution execute, Execution probe)
    {
        TestRun run = TestPlan.RunOf(plan);
        if (plan.Http is not null)
        {
            // An application never expects a refusal.
            return execute(plan, static _ => PortSetup.WithDatabases);
        }

        if (run.IsShared)
        {
            Attempt shared = Try(plan, execute, PortSetup.WithDatabases, closed: []);
            foreach (string passed in shared.Result?.PassedOnSharedServers ?? [])
            {
                _ofTests.TryAdd(passed, shared.ToExpectation());
            }

            return shared.Outcome;
        }

        // The first run of a test in a campaign is quiet, so it serves as the probe itself.
        if (!isWatched && run is { Seed: TestRun.QuietSeed, Tests: [var only], NeedsRecording: false }
            && (!_ofTests.ContainsKey(only.Name) || run.SeesRealPaths))
        {
            return Judge(Decide(only, plan, execute), run);
        }

        return Judge(execute(plan, port => SetupOf(port, plan, probe)), run);
    }

    private static Attempt Try(TestPlan plan, Execution execute, PortSetup setup, int[] closed)
    {
        List<int> opened = [];
        ScenarioOutcome outcome = execute(plan, port =>
        {
            if (closed.Contains(port))
            {
                return PortSetup.Closed;
            }

            opened.Add(port);
            return setup;
        });
        return new Attempt(outcome, setup, opened, closed);
    }

    // The servers of a fixture start first, so the later ports are the likelier ones.
    private static IEnumerable<int[]> CandidatesAmong(List<int> ports) => Enumerable.Range(1, ports.Count)
        .Select(count => ports.TakeLast(count).ToArray())
        .Concat(ports.SkipLast(1).Select(static port => new[] { port }));

    // A test that returns early without its server looks like one that expects a refusal.
    private static string? DoubtAbout(Attempt refused, string failure)
    {
        int[] ports = [.. refused.Closed.Except(refused.Result!.BoundPorts)];
        if (ports is [])
        {
            return null;
        }

        return $"The test passes only without a server on localhost:{string.Join(" and ", ports)}, so it may check nothing. "
            + "If it needs that server, describe it with --compose. If it expects a refusal, use a port below 1024. "
            + $"With the server, it fails: {failure}";
    }

    private PortSetup SetupOf(int port, TestPlan plan, Execution probe)
    {
        PortSetup setup = PortSetup.WithDatabases;
        foreach (TestMethod test in TestPlan.RunOf(plan).Tests)
        {
            if (!_ofTests.ContainsKey(test.Name))
            {
                var quiet = new TestRun([test], TestRun.QuietSeed) { SeesRealPaths = plan.Test.SeesRealPaths };
                Decide(test, (TestPlan)TestPlan.CaseOf(plan, quiet).Plan, probe);
            }

            Expectation? expected = _ofTests.GetValueOrDefault(test.Name);
            if (expected?.Closed.Contains(port) == true)
            {
                return PortSetup.Closed;
            }

            if (expected?.Databases == DatabaseOrigin.Tests)
            {
                setup = PortSetup.WithoutDatabases;
            }
        }

        return setup;
    }

    private ScenarioOutcome Decide(TestMethod test, TestPlan quiet, Execution execute)
    {
        Attempt served = Try(quiet, execute, PortSetup.WithDatabases, closed: []);
        if (served is { HasFailed: true, Result.Databases: DatabaseOrigin.Simulator })
        {
            // A pass would prove nothing here, because the test may return early after the failed login.
            Attempt empty = Try(quiet, execute, PortSetup.WithoutDatabases, closed: []);
            served = empty.Result is null or { Databases: DatabaseOrigin.Tests } ? empty : served;
        }

        // A run that was stopped decides nothing.
        if (served.Result is not { } result)
        {
            return served.Outcome;
        }

        if (served.HasFailed)
        {
            foreach (int[] closed in CandidatesAmong(served.Opened))
            {
                Attempt refused = Try(quiet, execute, served.Setup, closed);
                if (refused.Result is null)
                {
                    return refused.Outcome;
                }

                if (refused.Result.HasPassed)
                {
                    _ofTests[test.Name] = refused.ToExpectation() with { Doubt = DoubtAbout(refused, result.Message) };
                    return refused.Outcome;
                }
            }
        }

        _ofTests[test.Name] = served.ToExpectation();
        return served.Outcome;
    }

    private ScenarioOutcome Judge(ScenarioOutcome outcome, TestRun run)
    {
        if (outcome.Result.Workload is not TestRunResult result)
        {
            return outcome;
        }

        if (run.Tests is [var only] && _ofTests.GetValueOrDefault(only.Name)?.Doubt is { } doubt)
        {
            return outcome with { Result = outcome.Result with { Workload = result with { Doubt = doubt } } };
        }

        // One server cannot suit both kinds of tests, which is no dependence on their order.
        if (result is { IsFailure: true, Test: { } failed, Databases: DatabaseOrigin.Tests or DatabaseOrigin.Missing }
            && _ofTests.GetValueOrDefault(failed)?.Databases == DatabaseOrigin.Simulator)
        {
            const string Conflict = "The test expects its database on localhost, but another one expects a server without databases. "
                + "Describe that server with --compose.";
            result = result with { Verdict = TestVerdict.NotSimulated, Signature = "local databases", Message = Conflict };
            return outcome with { Result = TestResults.Judge(outcome.Result, result) };
        }

        return outcome;
    }

    private sealed record Expectation(int[] Closed, DatabaseOrigin Databases, string? Doubt = null);

    private sealed record Attempt(ScenarioOutcome Outcome, PortSetup Setup, List<int> Opened, int[] Closed)
    {
        /// <summary>Null if the run was stopped.</summary>
        public TestRunResult? Result { get; } = TestResults.Of(Outcome.Result);

        public bool HasFailed => Result is { Verdict: TestVerdict.Failed or TestVerdict.Hung }
            || Result?.Signature.StartsWith("outside ", StringComparison.Ordinal) == true;

        /// <summary>A port that the test binds stays closed too, because another seed may connect before it listens.</summary>
        public Expectation ToExpectation() => new([.. Closed, .. Result!.BoundPorts.Except(Opened)], Result.Databases);
    }
}
