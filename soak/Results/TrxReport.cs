using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Results;

/// <summary>The result format of Visual Studio and Azure Pipelines, with a result for each row.</summary>
internal static class TrxReport
{
    // The format prescribes these identifiers for unit tests and for the default list.
    private const string UnitTestType = "13cdc9d9-ddb5-4fa4-a97d-d965ccfc6d4b";
    private const string ListId = "8c84fa94-04c1-424b-9868-57a2d4851a1d";

    private static readonly XNamespace Trx = "http://microsoft.com/schemas/VisualStudio/TeamTest/2010";

    public static string Write(IReadOnlyList<ResultRow> rows, TimeSpan elapsed, DateTimeOffset finish)
    {
        (ResultRow Test, Guid Execution)[] tests = [.. rows.Select(static test => (test, Guid.NewGuid()))];
        DateTimeOffset start = finish - elapsed;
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

    private static XElement Result(ResultRow test, Guid execution, DateTimeOffset start) => Element(
        "UnitTestResult",
        [
            ("executionId", execution), ("testId", IdOf(test)), ("testName", NameOf(test)), ("computerName", Environment.MachineName),
            ("duration", test.Elapsed.ToString("c", CultureInfo.InvariantCulture)), ("startTime", start), ("endTime", start + test.Elapsed),
            ("testType", UnitTestType), ("outcome", test.HasFailed ? "Failed" : test.IsSkipped ? "NotExecuted" : "Passed"),
            ("testListId", ListId),
        ],
        Element(
            "Output", [], test.Notes is { Length: > 0 } notes ? Element("StdOut", [], notes) : null,
            test.HasFailed ? Element("ErrorInfo", [], Element("Message", [], DetailsOf(test))) : null,
            test.IsSkipped ? Element("ErrorInfo", [], Element("Message", [], test.SkipReason)) : null));

    private static XElement Definition(ResultRow test, Guid execution) => Element(
        "UnitTest", [("name", NameOf(test)), ("storage", $"{test.Suite}.dll"), ("id", IdOf(test))],
        Element("Execution", [("id", execution)]),
        Element("TestMethod",
        [
            ("codeBase", $"{test.Suite}.dll"), ("adapterTypeName", "executor://simgraph"), ("className", test.Class),
            ("name", test.Name),
        ]));

    private static string DetailsOf(ResultRow test) => string.Join("\n\n", test.Failures.Select(static failure => failure.Details));

    private static string NameOf(ResultRow test) => $"{test.Class}.{test.Name}";

    // Services follow a test from one build to the next by this identifier.
    private static Guid IdOf(ResultRow test) =>
        new(SHA256.HashData(Encoding.UTF8.GetBytes($"{test.Suite}/{NameOf(test)}")).AsSpan(0, 16));

    private static XElement Element(string name, (string Name, object Value)[] attributes, params object?[] content) =>
        new(Trx + name, attributes.Select(static one => new XAttribute(one.Name, Printable(one.Value)!)), content.Select(Printable));

    private static object? Printable(object? value) => value is string text ? SafeText.Of(text) : value;
}
