using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Suites.Model;

namespace SimGraph.TestRunner;

/// <summary>Reports what the engine of a test framework observes to the simulator. Any thread may call it.</summary>
internal sealed class Session(ITestReports reports)
{
    public void Found(TestMethod test) =>
        reports.Found(new TestKey(test.Class, test.Method, test.Key), test.ParallelGroup, test.IsOrdered, test.Traits);

    /// <summary>Call on the thread that runs the test, before its first row or before each row.</summary>
    public void Began(TestMethod test) => reports.Began(test.Name);

    public void Ended(TestMethod test) => reports.Ended(test.Name);

    /// <summary>Reports one row. Pass its name only if it is reported before the next row begins.</summary>
    public void Passed(TestMethod test, string? row = null) => reports.Passed(test.Name, row);

    public void Skipped(TestMethod test, string? reason) => reports.Skipped(test.Name, reason);

    /// <summary>Reports a failed row, or a failure of a fixture.</summary>
    /// <param name="test">Null if the failure belongs to no particular test.</param>
    /// <param name="type">The full name of the exception's type; null if the framework has none.</param>
    /// <param name="message">The message, which may include inner exceptions.</param>
    /// <param name="stack">The stack trace. The simulator removes the frames that are not the user's.</param>
    public void Failed(TestMethod? test, string? type, string? message, string? stack) => reports.Failed(test?.Name, type, message, stack);

    /// <summary>Reports a line that a test has written to its framework's output.</summary>
    public void Print(string? text)
    {
        if (text is not null)
        {
            reports.Print(text);
        }
    }

    /// <summary>Reports something that is not simulated, and explains a later failure.</summary>
    public void Lacks(string reason) => reports.Lacks(reason);

    /// <summary>Reports a resource of an AppHost that does not run, with its ports on <c>localhost</c>.</summary>
    public void Omits(string resource, string reason, IEnumerable<int> ports) => reports.Omits(resource, reason, [.. ports]);

    /// <summary>Reports that the tests wait for a resource of an AppHost.</summary>
    public void Awaits(string resource) => reports.Awaits(resource);

    /// <summary>Reports that the tests cannot be run at all.</summary>
    public void Refuse(string reason) => reports.Refuse(reason);
}
