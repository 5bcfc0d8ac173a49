// Only NUnit has a filter that selects any one row. For the other frameworks a command selects the method, and names the row in a
// variable. The other rows then skip themselves, because the seed or the plan of one row could fail them for another reason.

using SimGraph.Simulation.Testing.Discovery;

namespace SimGraph.Simulation.Testing;

/// <summary>The running row of a theory.</summary>
/// <param name="Test">Its method.</param>
/// <param name="Hash">A hash of its plain arguments.</param>
/// <param name="Skip">The name of the exception with which its framework skips a test.</param>
internal sealed record TestRow(FoundTest Test, string Hash, string Skip)
{
    public const string Variable = "SIMGRAPH_ROW";

    private const string MSTest = "Microsoft.VisualStudio.TestTools.UnitTesting";

    private static readonly (string Context, string[] Arguments, string Skip)[] Frameworks =
    [
        ("Xunit.TestContext, xunit.v3.core", ["Current", "Test", "TestMethodArguments"], "System.OperationCanceledException"),
        ($"{MSTest}.TestContext, MSTest.TestFramework.Extensions", ["Current", "TestData"],
            $"{MSTest}.AssertInconclusiveException, MSTest.TestFramework"),
        ("TUnit.Core.TestContext, TUnit.Core", ["Current", "Metadata", "TestDetails", "TestMethodArguments"],
            "TUnit.Core.Exceptions.SkipTestException, TUnit.Core"),
    ];

    /// <summary>The value of the variable; null if another process would not find the row.</summary>
    public string? Key => Exists(Hash) ? Hash : null;

    /// <summary>Returns null for a test without arguments, or if its framework does not show them.</summary>
    public static TestRow? Of(FoundTest test) => test.Method.GetParameters() is [] ? null : (
        from framework in Frameworks
        let arguments = TestName.Read(framework.Context, framework.Arguments) as object?[]
        where arguments is not null
        select new TestRow(test, HashOf(arguments), framework.Skip)).FirstOrDefault();

    /// <summary>If no row has the selected arguments, as when they are random, all rows run. So the failure cannot be skipped.</summary>
    public void SkipUnless(string? selected)
    {
        if (selected is [_, ..] && selected != Hash && Exists(selected) && Type.GetType(Skip) is { } skip)
        {
            // xunit recognizes a skip by the start of its message.
            string mark = skip == typeof(OperationCanceledException) ? "$XunitDynamicSkip$" : string.Empty;
            throw (Exception)Activator.CreateInstance(skip, $"{mark}{Variable} selects another row")!;
        }
    }

    private static string HashOf(object?[] arguments) => ScenarioIdentity.HashOf(arguments)[..8];

    private bool Exists(string hash)
    {
        bool exists = false;
        TestDiscovery.ProblemOf(() => exists = TestRows.Of(Test).Exists(row => HashOf(row.Values) == hash));
        return exists;
    }
}
