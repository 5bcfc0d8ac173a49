namespace SimGraph.Simulation.Kernel;

/// <summary>Recognizes the code that runs tests and checks their results, as opposed to the code under test.</summary>
internal static class TestFrameworks
{
    // An engine, an adapter or an assertion library. Whole names, because "xunit.Extensions.Tests" may be the code under test.
    private static readonly HashSet<string> Names = new(StringComparer.OrdinalIgnoreCase)
    {
        "SimGraph.TestRunner", "SimGraph.WebRunner", "xunit.abstractions", "xunit.assert", "xunit.core", "xunit.execution.dotnet",
        "SimGraph.SqlServerStandIn", "testhost",
        "nunit.framework", "nunit.framework.legacy", "nunit.engine", "nunit.engine.api", "nunit.engine.core", "NUnit3.TestAdapter",
        "TUnit", "TUnit.Assertions", "TUnit.Core", "TUnit.Engine", "EnumerableAsyncProcessor",
        "AwesomeAssertions", "FluentAssertions", "NFluent", "Shouldly",
    };

    private static readonly string[] Prefixes =
    [
        "xunit.runner.", "xunit.v3.", "MSTest.", "MSTestAdapter.", "Microsoft.Testing.", "Microsoft.TestPlatform.",
        "Microsoft.VisualStudio.TestPlatform.", "Microsoft.VisualStudio.CodeCoverage.",
    ];

    public static bool Contains(string assembly) =>
        Names.Contains(assembly) || Array.Exists(Prefixes, prefix => assembly.StartsWith(prefix, StringComparison.OrdinalIgnoreCase));

    /// <summary>Whether an assembly that references this one has tests or their fixtures.</summary>
    public static bool MarksTests(string assembly) =>
        Contains(assembly) || assembly is "Microsoft.AspNetCore.Mvc.Testing" or "Testcontainers";
}
