using SimGraph.Hosting.Suites.Model;

namespace SimGraph.TestRunner;

/// <summary>Drives the engine of one test framework. An instance serves one run.</summary>
internal interface ITestEngine
{
    /// <summary>Finds all test methods of the assembly. A method may occur once for each of its rows.</summary>
    IEnumerable<TestMethod> List();

    /// <summary>
    /// Runs tests, reports them to the <see cref="Session"/>, and returns after their fixtures have been disposed. It discovers as little
    /// as possible besides these tests.
    /// </summary>
    void Run(IReadOnlyList<TestMethod> tests, bool isParallel);
}
