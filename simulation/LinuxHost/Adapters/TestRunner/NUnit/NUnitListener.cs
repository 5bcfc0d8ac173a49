using NUnit.Framework.Interfaces;
using SimGraph.Hosting.Suites.Model;

namespace SimGraph.TestRunner.NUnit;

/// <summary>Receives NUnit's events on the thread of each test.</summary>
internal sealed class NUnitListener(Session session) : ITestListener
{
    public void TestStarted(ITest test)
    {
        if (!test.IsSuite)
        {
            session.Began(NUnitEngine.MethodOf(test));
        }
    }

    public void TestFinished(ITestResult result)
    {
        ResultState state = result.ResultState;
        if (result.Test.IsSuite)
        {
            // NUnit reports a failed set-up with each test of the suite.
            if (state is { Status: TestStatus.Failed, Site: FailureSite.TearDown })
            {
                Fail(null, result);
            }

            return;
        }

        TestMethod test = NUnitEngine.MethodOf(result.Test);
        session.Ended(test);
        if (result.Output.Length > 0)
        {
            session.Print(result.Output);
        }

        switch (state.Status)
        {
            case TestStatus.Failed:
                Fail(test, result);
                break;
            case TestStatus.Skipped or TestStatus.Inconclusive:
                session.Skipped(test, result.Message);
                break;
            default:
                session.Passed(test, result.Test.Name);
                break;
        }
    }

    public void TestOutput(TestOutput output) => session.Print(output.Text);

    public void SendMessage(TestMessage message)
    {
    }

    private void Fail(TestMethod? test, ITestResult result)
    {
        (string? type, string? message) = ExceptionTypeName.Split(result.Message ?? result.ResultState.Label, " : ");
        session.Failed(test, type, message, result.StackTrace);
    }
}
