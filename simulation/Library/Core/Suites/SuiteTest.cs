namespace SimGraph.Simulation.Suites;

/// <summary>What a user's Coyote test hands to the tool, in place of a scenario.</summary>
/// <param name="Method">The test method with its class.</param>
/// <param name="Name">Its name in traces. Rows of a theory may share it; the tool then appends "+2" and so on.</param>
/// <param name="Run">Runs the test under a name, and so serves the session or the replay that environment variables ask for.</param>
internal sealed record SuiteTest(string Method, string Name, Action<string> Run);
