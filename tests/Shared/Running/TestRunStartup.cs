using SimGraph.Tests.Running;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestPipelineStartup(typeof(TestRunStartup))]

namespace SimGraph.Tests.Running;

/// <summary>Gives every test a time limit, and ends all child processes with the test process.</summary>
public sealed class TestRunStartup : ITestPipelineStartup
{
    private const int SpareThreads = 16;

    private IAsyncDisposable? _reaper;

    public ValueTask StartAsync(IMessageSink diagnosticMessageSink)
    {
        // Synchronous tests occupy threads of the pool. Without spare ones, the timers and sockets of other tests wait for them.
        ThreadPool.GetMinThreads(out int workers, out int completionPorts);
        ThreadPool.SetMinThreads(workers + SpareThreads, completionPorts);
        XunitTestRunner.Instance = new TimeLimitedTestRunner();
        _reaper = OperatingSystem.IsLinux() ? new ProcessReaper() : null;
        return ValueTask.CompletedTask;
    }

    public ValueTask StopAsync() => Interlocked.Exchange(ref _reaper, null)?.DisposeAsync() ?? ValueTask.CompletedTask;
}
