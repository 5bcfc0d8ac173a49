using SimGraph.Soak.Nightly.State;

namespace SimGraph.Soak.Nightly.Suites;

/// <summary>A value of <c>--scenario</c> that names a suite, such as <c>stops</c>, or one test, such as <c>stops/AuditLog</c>.</summary>
internal sealed record SuiteChoice(TestSuite Suite, string? Test)
{
    /// <summary>Null if the text names no suite.</summary>
    public static SuiteChoice? Parse(string text)
    {
        string[] parts = text.Split('/', 2);
        return TestSuite.Find(parts[0]) is { } suite ? new SuiteChoice(suite, parts.ElementAtOrDefault(1)) : null;
    }

    /// <summary>Tests with a planted defect are meant to fail, so they must be named.</summary>
    public bool Includes(string test) => Test is null ? !test.StartsWith("planted", StringComparison.Ordinal) : Test == test;

    public override string ToString() => Test is null ? Suite.Name : $"{Suite.Name}/{Test}";
}
