using SimGraph.Hosting.Suites.Model;
using Xunit.Abstractions;

namespace SimGraph.TestRunner.XunitV2;

/// <summary>Forwards the messages of xunit to the session. Reporting is synchronous, so they arrive on the threads of the tests.</summary>
internal sealed class MessageSink(Session session) : IMessageSink
{
    private List<ITestCase> _found = [];
    private TaskCompletionSource _done = new();

    public static TestMethod MethodOf(ITestMethod method) => new(method.TestClass.Class.Name, method.Method.Name);

    /// <summary>Starts a discovery or an execution, waits for its end, and returns the tests that it has discovered.</summary>
    public List<ITestCase> Collect(Action start)
    {
        (_found, _done) = ([], new TaskCompletionSource());
        start();
        Blocking.Wait(_done.Task);
        return _found;
    }

    public bool OnMessage(IMessageSinkMessage message)
    {
        switch (message)
        {
            case ITestCaseDiscoveryMessage found:
                _found.Add(found.TestCase);
                break;
            case IDiscoveryCompleteMessage or ITestAssemblyFinished:
                _done.TrySetResult();
                break;
            case ITestMethodStarting starting:
                session.Began(MethodOf(starting.TestMethod));
                break;
            case ITestMethodFinished finished:
                session.Ended(MethodOf(finished.TestMethod));
                break;
            case ITestPassed passed:
                session.Passed(MethodOf(passed.TestMethod), passed.Test.DisplayName);
                break;
            case ITestSkipped skipped:
                session.Skipped(MethodOf(skipped.TestMethod), skipped.Reason);
                break;
            case ITestOutput output:
                session.Print(output.Output);
                break;
            case IFailureInformation failure:
                TestMethod? test = message is ITestMethodMessage { TestMethod: { } method } ? MethodOf(method) : null;
                XunitFailure.Report(session, test, failure.ExceptionTypes, failure.Messages, failure.StackTraces);
                break;
        }

        return true;
    }
}
