using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Testing;
using SimGraph.Simulation.Testing.Discovery;

namespace SimGraph.Soak.UserScenarios;

/// <summary>The tests of a user's assembly. Finding their scenarios invokes them, so that happens only on demand.</summary>
/// <param name="collect">Invokes the tests that are not skipped.</param>
/// <param name="classes">A test that only passes one of these adds no scenario.</param>
/// <param name="notes">Receives a line for each test whose scenario cannot be used; null to drop them.</param>
internal sealed class AssemblyTests(Func<IReadOnlyList<CollectedTest>> collect, IScenario[] classes, TextWriter? notes)
{
    private readonly HashSet<CollectedTest> _seen = new(ReferenceEqualityComparer.Instance);
    private readonly List<TestScenario> _scenarios = [];
    private IReadOnlyList<CollectedTest>? _tests;

    /// <summary>The tests that have been found so far.</summary>
    public IReadOnlyList<CollectedTest> Collected => _tests ?? [];

    /// <summary>The scenarios that have been found so far.</summary>
    public IReadOnlyList<TestScenario> Scenarios => _scenarios;

    /// <summary>Returns the scenarios of all tests. A skipped test is among them once the user has named it.</summary>
    public IReadOnlyList<TestScenario> With(params IEnumerable<string?> names)
    {
        static (Type, ScenarioIdentity) KeyOf(IScenario scenario) => (scenario.GetType(), ScenarioIdentity.Of(scenario));

        _tests = names.OfType<string>().Aggregate(_tests ?? collect(), TestDiscovery.WithNamed);
        CollectedTest[] added = [.. _tests.Where(_seen.Add)];
        foreach (var problem in added.Where(static test => test.Problem is not null)
            .DistinctBy(static test => (test.Test, test.Problem, test.IsSkipped ? test.Name : null)))
        {
            notes?.WriteLine($"Left out: the test {problem.Name}, because {problem.Problem}");
        }

        _scenarios.AddRange(added.Where(test => test.Subject is IScenario passed && !classes.Any(one => KeyOf(one) == KeyOf(passed)))
            .Select(static test => TestScenario.Of(test, (IScenario)test.Subject!)));
        return _scenarios;
    }
}
