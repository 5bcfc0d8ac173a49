namespace SimGraph.Tests.Tiers;

/// <summary>The tiers that a test run includes. A test is quick unless it has the <see cref="SlowAttribute"/>.</summary>
public sealed record TestTiers(bool Quick, bool Slow)
{
    public const string Variable = "SIMGRAPH_TESTS";

    /// <param name="setting">The value of the variable.</param>
    /// <param name="arguments">The command line of the test program.</param>
    public static TestTiers Select(string? setting, string[] arguments)
    {
        // Only dotnet test passes this argument. IDEs, nightly checks, and the commands mutants and soak need every test.
        if (!arguments.Contains("dotnettestcli"))
        {
            return new(Quick: true, Slow: true);
        }

        bool hasFilter = arguments.Any(static argument => argument.StartsWith("--filter", StringComparison.Ordinal));
        return setting switch
        {
            null or "" => new(Quick: true, Slow: hasFilter),
            "all" => new(Quick: true, Slow: true),
            "slow" => new(Quick: false, Slow: true),
            _ => throw new ArgumentException($"{Variable} is '{setting}'. Set it to 'all' or 'slow', or unset it for the quick tests."),
        };
    }
}
