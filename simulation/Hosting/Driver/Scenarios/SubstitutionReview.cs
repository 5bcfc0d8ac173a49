using System.Collections.Concurrent;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Hosting.Requests.Substitution;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Scenarios;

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
            var differences = new SqlServerDifferences(report, HandlersOf(report));
            tests = tests with { Finding = finding with { Verdict = differences.Review(finding.Verdict, finding.Result) } };
        }
        else if (tests is { Verdict: TestVerdict.Failed, Http: null } && Explain(tests, report) is { } reason)
        {
            string message = $"PostgreSQL stands in for SQL Server, and {reason}: {tests.Message}";
            tests = tests with { Verdict = TestVerdict.NotSimulated, Signature = "stand-in server", Message = message };
        }

        return TestResults.Judge(RunGaps.Add(world, report.Gaps()), tests with
        {
            Http = tests.Http is { } http ? http with { Replaced = [.. report.Replaced, .. http.Replaced] } : null,
            Differences = [.. tests.Differences, "PostgreSQL stands in for SQL Server"],
        });
    }

    private SqlExceptionUse[] HandlersOf(SubstitutionReport report) =>
        report.HasFailedCall ? _handlers.GetOrAdd(report.Program, SqlExceptionUses.In) : [];

    private string? Explain(TestRunResult failed, SubstitutionReport report)
    {
        if (HandlersOf(report) is [var handler, ..])
        {
            return $"{handler.Place} looks for a SqlException, which the stand-in does not throw";
        }

        return failed.CallsDatabase ? null : "the test opens no connection, so it may check the model or the SQL of that provider";
    }
}
