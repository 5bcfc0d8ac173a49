using SimGraph.Hosting.Suites.Model;
using Xunit.Sdk;

namespace SimGraph.TestRunner.XunitV3;

/// <summary>Forwards the messages of xunit to the session. Reporting is synchronous, so they arrive on the threads of the tests.</summary>
internal sealed class MessageSink(Session session) : IMessageSink
{
    private readonly Dictionary<string, TestMethod> _methods = [];
    private readonly Dictionary<string, string> _rows = [];

    public static TestMethod MethodOf(ITestCaseMetadata test) => new($"{test.TestClassName}", $"{test.TestMethodName}");

    /// <summary>Call before the tests run: messages contain only the ids of their methods.</summary>
    public void Expect(IEnumerable<ITestCase> cases)
    {
        foreach (ITestCase test in cases)
        {
            _methods[((ITestMethodMetadata)test.TestMethod!).UniqueID] = MethodOf(test);
        }
    }

    public bool OnMessage(IMessageSinkMessage message)
    {
        TestMethod? test = message is ITestMethodMessage { TestMethodUniqueID: { } id } ? _methods.GetValueOrDefault(id) : null;
        switch (message)
        {
            case IErrorMetadata failure:
                XunitFailure.Report(session, test, failure.ExceptionTypes, failure.Messages, failure.StackTraces);
                break;
            case ITestOutput output:
                session.Print(output.Output);
                break;
            case ITestMethodStarting when test is not null:
                session.Began(test);
                break;
            case ITestMethodFinished when test is not null:
                session.Ended(test);
                break;
            case ITestStarting row:
                _rows[row.TestUniqueID] = row.TestDisplayName;
                break;
            case ITestPassed passed when test is not null:
                session.Passed(test, _rows.GetValueOrDefault(passed.TestUniqueID));
                break;
            case ITestSkipped skipped when test is not null:
                session.Skipped(test, skipped.Reason);
                break;
            case ITestNotRun when test is not null:
                session.Skipped(test, "The test is explicit.");
                break;
        }

        return true;
    }
}
