using SimGraph.Simulation.Suites;
using SimGraph.Tests.Running;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestPipelineStartup(typeof(TestRunStartup))]

namespace SimGraph.Tests.Running;

/// <summary>Gives every test a time limit.</summary>
public sealed class TestRunStartup : ITestPipelineStartup
{
    private const int SpareThreads = 16;

    public ValueTask StartAsync(IMessageSink diagnosticMessageSink)
    {
        // Synchronous tests occupy threads of the pool. Without spare ones, the timers and sockets of other tests wait for them.
        ThreadPool.GetMinThreads(out int workers, out int completionPorts);
        ThreadPool.SetMinThreads(workers + SpareThreads, completionPorts);

        // In a soak session a test runs as long as the session requests, and the session has its own limit.
        if (string.IsNullOrEmpty(Environment.GetEnvironmentVariable(SuiteRequest.Variable)))
        {
            XunitTestRunner.Instance = new TimeLimitedTestRunner();
        }

        return ValueTask.CompletedTask;
    }

    public ValueTask StopAsync() => ValueTask.CompletedTask;
}
