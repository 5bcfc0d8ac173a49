namespace SimGraph.Hosting.Contracts;

/// <summary>Receives the results of a test framework, on any thread. A test is named by its class and its method.</summary>
internal interface ITestReports
{
    /// <summary>Reports a test of a listing run. <c>TestMethod</c> explains the parameters.</summary>
    void Found(TestKey test, string? parallelGroup, bool isOrdered, string? traits);

    void Began(string test);

    void Ended(string test);

    void Passed(string test, string? row);

    void Skipped(string test, string? reason);

    void Failed(string? test, string? exceptionType, string? message, string? stack);

    void Print(string text);

    void Lacks(string reason);

    void Omits(string resource, string reason, int[] ports);

    void Awaits(string resource);

    void Refuse(string reason);
}

/// <summary>A test method, with what its framework needs in order to run it without discovering the others.</summary>
internal sealed record TestKey(string Class, string Method, string Key);
