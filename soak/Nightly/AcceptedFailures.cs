// Unlike the accepted findings of tests, these failures are stored like any other. So each session repeats them first, and the report says
// when one is fixed. They are not explained, bisected or announced until a session lacks their line.

using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly;

/// <summary>Applies a session's baseline to the failures of scenarios and suites, with the lines of <c>run</c> and <c>host</c>.</summary>
internal sealed class AcceptedFailures(SoakOptions options)
{
    public bool Includes(SoakFailure failure) =>
        CanBeAccepted(failure) && (options.UpdatesBaseline || options.Baseline.Accepts(FindingOf(failure)));

    /// <summary>The findings for which an update adds lines.</summary>
    public Finding[] FindingsOf(IEnumerable<SoakFailure> failures) =>
        [.. failures.Where(static failure => failure.Occurred && CanBeAccepted(failure)).Select(FindingOf)];

    /// <summary>Names the lines about these scenarios and suites that have matched no failure of this session.</summary>
    public List<string> DescribeUnused(IEnumerable<SoakFailure> failures, IEnumerable<string> explored)
    {
        HashSet<string?> subjects = [.. explored.Select(SubjectOf)];
        IEnumerable<BaselineLine> unused = options.Baseline.Unused(FindingsOf(failures), usedTables: []);
        return options.Baseline.DescribeUnused(unused.Where(line => line.Suite == Finding.Simulation && subjects.Contains(line.Subject)));
    }

    // A failure of the harness says nothing about the system.
    private static bool CanBeAccepted(SoakFailure failure) => failure.Class != ViolationClass.Harness && StoredTestRun.Of(failure) is null;

    private Finding FindingOf(SoakFailure failure) =>
        Finding.Of(new Violation(failure.Class, failure.Name, failure.Message), SubjectOf(failure.Scenario));

    private string SubjectOf(string scenario) => scenario == options.Compose?.Name ? HostedScenario.ScenarioName : scenario;
}
