using System.Text.Json;
using System.Text.Json.Serialization;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Fixes;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Nightly.State;

/// <summary>The run in which a test has failed. The state keeps it as JSON in the place of the path of a recording.</summary>
/// <param name="Tests">The names of its tests, in their order.</param>
/// <param name="IsParallel">Whether they run at the same time.</param>
/// <param name="Command">The command that repeats it on the machine that has found it.</param>
internal sealed record StoredTestRun(string[] Tests, bool IsParallel, string Command)
{
    private const string ScenarioPrefix = "tests:";

    /// <summary>Whether the failure is one of a request that the tests send.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSwept { get; init; }

    /// <summary>Null in older state.</summary>
    public FindingContext? Context { get; init; }

    /// <summary>The options of <c>simgraph test</c> that select it on any machine; null in older state.</summary>
    public string? Selection { get; init; }

    /// <summary>Null in older state.</summary>
    public ErrorBasis? Basis { get; init; }

    public static string ScenarioOf(string assembly) => ScenarioPrefix + Path.GetFileNameWithoutExtension(assembly);

    /// <summary>Null if the failure is not one of a test.</summary>
    public static StoredTestRun? Of(SoakFailure failure) =>
        failure is { Artifact: ['{', ..] json } && failure.Scenario.StartsWith(ScenarioPrefix, StringComparison.Ordinal)
            ? JsonSerializer.Deserialize<StoredTestRun>(json) : null;

    public static RunSummaryViolation ViolationOf(TestFinding found)
    {
        Finding finding = FindingText.Describe(found);
        var run = new StoredTestRun([.. found.Run.NeededTests()], found.Run.IsParallel, finding.Command)
        {
            IsSwept = found.Routes is not [],
            Basis = found.Basis,

            // The state follows each error about a column by itself.
            Context = found.Context is { } context ? context with { SameColumn = null } : null,
            Selection = ReproduceCommand.OptionsOf(found.Run),
        };
        return RunSummaryViolation.Of(finding, found.Run.Seed, found.Failures) with
        {
            Message = string.Join('\n', finding.Story.Prepend(found.Request?.Verdict.Title).OfType<string>()),
            Artifact = JsonSerializer.Serialize(run),
        };
    }

    public KnownFailure ToKnown(string name) => new(name, Tests, Context ?? new FindingContext()) { IsSwept = IsSwept };
}
