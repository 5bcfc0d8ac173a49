using System.Text.Json;
using System.Text.Json.Serialization;
using SimGraph.Hosting.Driver.Suites;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Nightly.State;

/// <summary>The run in which a test has failed. The state keeps it as JSON in the place of the path of a recording.</summary>
/// <param name="Tests">The names of its tests, in their order.</param>
/// <param name="IsParallel">Whether they run at the same time.</param>
/// <param name="Command">The command that repeats it.</param>
internal sealed record StoredTestRun(string[] Tests, bool IsParallel, string Command)
{
    private const string ScenarioPrefix = "tests:";

    /// <summary>Whether the failure is one of a request that the tests send.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSwept { get; init; }

    public static string ScenarioOf(string assembly) => ScenarioPrefix + Path.GetFileNameWithoutExtension(assembly);

    /// <summary>Null if the failure is not one of a test.</summary>
    public static StoredTestRun? Of(SoakFailure failure) =>
        failure is { Artifact: ['{', ..] json } && failure.Scenario.StartsWith(ScenarioPrefix, StringComparison.Ordinal)
            ? JsonSerializer.Deserialize<StoredTestRun>(json) : null;

    public static RunSummaryViolation ViolationOf(TestFinding found)
    {
        Finding finding = FindingText.Describe(found);
        var run = new StoredTestRun(TestsOf(found), found.Run.IsParallel, finding.Command) { IsSwept = found.Routes is not [] };
        return RunSummaryViolation.Of(finding, found.Run.Seed, found.Failures) with
        {
            Message = string.Join('\n', finding.Story.Prepend(found.Result.RequestVerdict?.Title).OfType<string>()),
            Artifact = JsonSerializer.Serialize(run),
        };
    }

    /// <summary>Runs the seeds of a turn with a build of any commit, until the failure occurs.</summary>
    /// <exception cref="FormatException">The tests cannot be listed.</exception>
    public TurnResult Repeat(SoakFailure failure, Turn turn, ITestAssembly assembly, CancellationToken cancellation)
    {
        ILookup<string, TestMethod> listed = SuiteCampaign.List(assembly, cancellation).ToLookup(static test => test.Name);
        TestMethod[] tests = [.. Tests.SelectMany(name => listed[name].Take(1))];

        // A failure of the quiet run does not depend on the schedule, so further seeds prove nothing.
        long seeds = tests.Length < Tests.Length ? 0 : turn.FromSeed == TestRun.QuietSeed ? 1 : turn.Seeds ?? 1;
        for (long done = 0; done < seeds; done++)
        {
            var run = new TestRun(tests, turn.FromSeed + (ulong)done) { IsParallel = IsParallel };
            if (FindingsOf(run, assembly, cancellation).Any(finding => finding.Result.IsFailure
                && FindingText.Describe(finding).Name == failure.Name))
            {
                var violation = new RunSummaryViolation
                {
                    Class = failure.Class,
                    Name = failure.Name,
                    Message = failure.Message,
                    Seed = run.Seed,
                    Runs = 1,
                    Artifact = failure.Artifact,
                };
                return TurnResult.Empty with { Runs = done + 1, Violations = [violation] };
            }
        }

        return TurnResult.Empty with { Runs = seeds };
    }

    private static string[] TestsOf(TestFinding finding) =>
        [.. finding.Run.Tests.Append(finding.Partner).OfType<TestMethod>().Select(static test => test.Name).Distinct()];

    // Another build may have other calls and other effects, so its requests are swept again.
    private IEnumerable<TestFinding> FindingsOf(TestRun run, ITestAssembly assembly, CancellationToken cancellation)
    {
        if (!IsSwept)
        {
            return [new TestFinding(FindingRank.Error, string.Empty, run, assembly.Run(run, cancellation))];
        }

        var options = new SuiteOptions { Selects = run.Tests.Contains, InjectsFaults = true, Seeds = 0, Confirmations = 0 };
        SuiteReport report = new SuiteCampaign(assembly, options, TimeProvider.System).Run(cancellation);
        cancellation.ThrowIfCancellationRequested();
        return report.Findings.Where(static finding => finding.FailsCommand);
    }
}
