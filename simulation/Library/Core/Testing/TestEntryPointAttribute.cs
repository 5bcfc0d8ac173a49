namespace SimGraph.Simulation.Testing;

/// <summary>
/// Marks a public method that a user's test calls to run a check. The tool invokes only the tests that reach such a method, so it must ask
/// the <see cref="ScenarioCollector"/> before it runs anything. Mark every overload.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class TestEntryPointAttribute : Attribute;
