using System.Diagnostics.CodeAnalysis;
using Xunit;

namespace SimGraph.Tests;

/// <summary>
/// Something that a test needs besides the SDK, such as a program or a permission. Without it the test is skipped with the reason. With
/// <c>TEST_REQUIRE_PROGRAMS=1</c>, which <c>.ci/run</c> sets, it fails instead, so that CI cannot lose a test unnoticed.
/// </summary>
internal static class Prerequisite
{
    public const string RequireVariable = "TEST_REQUIRE_PROGRAMS";

    /// <summary>Ends the test unless the prerequisite is met.</summary>
    public static void Require([DoesNotReturnIf(false)] bool isMet, string problem)
    {
        bool maySkip = Environment.GetEnvironmentVariable(RequireVariable) != "1";
        Assert.True(isMet || maySkip, $"{RequireVariable}=1 allows no skip, but: {problem}");
        Assert.SkipUnless(isMet, problem);
    }
}
