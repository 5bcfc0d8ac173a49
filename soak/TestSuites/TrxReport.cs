using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;
using SimGraph.Hosting.Suites;

namespace SimGraph.Soak.TestSuites;

/// <summary>The result format of Visual Studio and Azure Pipelines, with a result for each method.</summary>
internal static class TrxReport
{
    // The format prescribes these identifiers for unit tests and for the default list.
    private const string UnitTestType = "13cdc9d9-ddb5-4fa4-a97d-d965ccfc6d4b";
    private const string ListId = "8c84fa94-04c1-424b-9868-57a2d4851a1d";

    private static readonly XNamespace Trx = "http://microsoft.com/schemas/VisualStudio/TeamTest/2010";

    public static string Write(SuiteReport report, DateTimeOffset finish)
    {
        (TestOutcome Test, Guid Execution)[] tests = [.. TestOutcome.Of(report).Select(static test => (test, Guid.NewGuid()))];
        DateTimeOffset start = finish - report.Elapsed;
        int failed = tests.Count(static one => one.Test.HasFailed);
        int skipped = tests.Count(static one => one.Test.IsSkipped);
        return Element(
            "TestRun", [("id", Guid.NewGuid()), ("name", "simgraph test")],
            Element("Times", [("creation", start), ("queuing", start), ("start", start), ("finish", finish)]),
            Element("Results", [], tests.Select(one => Result(one.Test, one.Execution, start))),
            Element("TestDefinitions", [], tests.Select(static one => Definition(one.Test, one.Execution))),
            Element("TestEntries", [], tests.Select(static one =>
                Element("TestEntry", [("testId", IdOf(one.Test)), ("executionId", one.Execution), ("testListId", ListId)]))),
            Element("TestLists", [], Element("TestList", [("name", "Results Not in a List"), ("id", ListId)])),
            Element("ResultSummary", [("outcome", failed > 0 ? "Failed" : "Completed")], Element("Counters",
            [
                ("total", tests.Length), ("executed", tests.Length - skipped), ("passed", tests.Length - skipped - failed),
                ("failed", failed), ("notExecuted", skipped),
            ]))).ToString();
    }

    private static XElement Result(TestOutcome test, Guid execution, DateTimeOffset start) => Element(
        "UnitTestResult",
        [
            ("executionId", execution), ("testId", IdOf(test)), ("testName", NameOf(test)), ("computerName", Environment.MachineName),
            ("duration", test.Elapsed.ToString("c", CultureInfo.InvariantCulture)), ("startTime", start), ("endTime", start + test.Elapsed),
            ("testType", UnitTestType), ("outcome", test.HasFailed ? "Failed" : test.IsSkipped ? "NotExecuted" : "Passed"),
            ("testListId", ListId),
        ],
        Element(
            "Output", [], test.Notes is { Length: > 0 } notes ? Element("StdOut", [], notes) : null,
            test.HasFailed ? Element("ErrorInfo", [], Element("Message", [], test.Failures)) : null));

    private static XElement Definition(TestOutcome test, Guid execution) => Element(
        "UnitTest", [("name", NameOf(test)), ("storage", $"{test.Assembly}.dll"), ("id", IdOf(test))],
        Element("Execution", [("id", execution)]),
        Element("TestMethod",
        [
            ("codeBase", $"{test.Assembly}.dll"), ("adapterTypeName", "executor://simgraph"), ("className", test.Class),
            ("name", test.Method),
        ]));

    private static string NameOf(TestOutcome test) => $"{test.Class}.{test.Method}";

    // Services follow a test from one build to the next by this identifier.
    private static Guid IdOf(TestOutcome test) =>
        new(SHA256.HashData(Encoding.UTF8.GetBytes($"{test.Assembly}/{NameOf(test)}")).AsSpan(0, 16));

    private static XElement Element(string name, (string Name, object Value)[] attributes, params object?[] content) =>
        new(Trx + name, attributes.Select(static one => new XAttribute(one.Name, one.Value)), content);
}
