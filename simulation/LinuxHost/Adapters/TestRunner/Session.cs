using SimGraph.Hosting.Suites.Model;

namespace SimGraph.TestRunner;

/// <summary>Notifies the simulator's <c>TestSession</c>, which lives in another load context. Any thread may call it.</summary>
internal sealed class Session(Action<string, string?[]> report)
{
    public void Found(TestMethod test) =>
        report(nameof(Found), [test.Class, test.Method, test.Key, test.ParallelGroup, test.IsOrdered ? "ordered" : null, test.Traits]);

    /// <summary>Call on the thread that runs the test, before its first row or before each row.</summary>
    public void Began(TestMethod test) => report(nameof(Began), [test.Name]);

    public void Ended(TestMethod test) => report(nameof(Ended), [test.Name]);

    /// <summary>Reports one row. Pass its name only if it is reported before the next row begins.</summary>
    public void Passed(TestMethod test, string? row = null) => report(nameof(Passed), [test.Name, row]);

    public void Skipped(TestMethod test, string? reason) => report(nameof(Skipped), [test.Name, reason]);

    /// <summary>Reports a failed row, or a failure of a fixture.</summary>
    /// <param name="test">Null if the failure belongs to no particular test.</param>
    /// <param name="type">The full name of the exception's type; null if the framework has none.</param>
    /// <param name="message">The message, which may include inner exceptions.</param>
    /// <param name="stack">The stack trace. The simulator removes the frames that are not the user's.</param>
    public void Failed(TestMethod? test, string? type, string? message, string? stack) =>
        report(nameof(Failed), [test?.Name, type, message, stack]);

    /// <summary>Reports a line that a test has written to its framework's output.</summary>
    public void Print(string text) => report(nameof(Print), [text]);

    /// <summary>Reports something that is not simulated, and explains a later failure.</summary>
    public void Lacks(string reason) => report(nameof(Lacks), [reason]);

    /// <summary>Reports a resource of an AppHost that does not run, with its ports on <c>localhost</c>.</summary>
    public void Omits(string resource, string reason, IEnumerable<int> ports) =>
        report(nameof(Omits), [resource, reason, .. ports.Select(static port => $"{port}")]);

    /// <summary>Reports that the tests wait for a resource of an AppHost.</summary>
    public void Awaits(string resource) => report(nameof(Awaits), [resource]);

    /// <summary>Reports that the tests cannot be run at all.</summary>
    public void Refuse(string reason) => report(nameof(Refuse), [reason]);
}
