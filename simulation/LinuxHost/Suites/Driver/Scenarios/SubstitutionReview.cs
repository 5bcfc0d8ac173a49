using System.Collections.Concurrent;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Suites.Driver.Builds;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Substitution;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Driver.Scenarios;

/// <summary>Completes the result of a run in which PostgreSQL has stood in for SQL Server. Thread-safe.</summary>
internal sealed class SubstitutionReview
{
    private readonly ConcurrentDictionary<string, SqlExceptionUse[]> _handlers = new(StringComparer.Ordinal);

    public RunResult Review(RunResult world)
    {
        if (world.Workload is not TestRunResult { Substitution: { } report } tests)
        {
            return world;
        }

        if (tests.Finding is { } finding)
        {
            tests = tests with { Finding = finding with { Verdict = DifferencesOf(report).Review(finding.Verdict, finding.Result) } };
        }
        else if (tests.Verdict is TestVerdict.Failed or TestVerdict.Hung or TestVerdict.UnobservedException
            && DifferencesOf(report).ExplainFailedTest() is { } reason)
        {
            tests = tests with { MayDependOnSubstitution = true, Explanation = [reason, .. tests.Explanation] };
        }

        return TestResults.Judge(RunGaps.Add(world, report.Gaps()), tests with
        {
            Http = tests.Http is { } http ? http with { Replaced = [.. report.Replaced, .. http.Replaced] } : null,
            Differences = [.. tests.Differences, "PostgreSQL stands in for SQL Server"],
        });
    }

    private SqlServerDifferences DifferencesOf(SubstitutionReport report) =>
        new(report, report.HasFailedCall ? _handlers.GetOrAdd(report.Program, SqlExceptionUses.In) : []);
}
