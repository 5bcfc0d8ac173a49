// A scenario may use whatever is alive while its test calls the entry point: a disposable object, the variable of a loop, or a static field
// that the test resets afterwards. The scenario that discovery has collected has outlived all that. So the test is invoked again, and its
// thread waits inside that call for as long as the scenario runs.

using SimGraph.Simulation.Exploration;

namespace SimGraph.Simulation.Testing.Discovery;

/// <summary>A test that waits in the call that passes its scenario. It continues when it is disposed, or the process ends.</summary>
internal sealed class PausedTest : IDisposable
{
    private static readonly TimeSpan CleanupTimeMax = TimeSpan.FromSeconds(10);

    private readonly TaskCompletionSource<IScenario?> _reached = new();
    private readonly TaskCompletionSource _resumed = new();
    private readonly Thread _thread;
    private string? _problem;

#pragma warning disable VSTHRD002 // Both threads have nothing else to do.
    /// <exception cref="UsageException">The test does not pass its scenario again.</exception>
    public PausedTest(CollectedTest test)
    {
        _thread = new Thread(() =>
        {
            _problem = TestDiscovery.ProblemOf(() => Invoke(test));
            _reached.TrySetResult(null);
        });
        _thread.IsBackground = true;
        _thread.Start();
        if (!_reached.Task.Wait(TestDiscovery.CaseTimeMax) || _reached.Task.Result is not { } scenario)
        {
            _resumed.SetResult();
            throw new UsageException($"the test {test.Name} cannot be invoked again: {_problem ?? "it does not reach its scenario"}");
        }

        Scenario = scenario;
        AppDomain.CurrentDomain.ProcessExit += OnExit;
    }

    public IScenario Scenario { get; }

    public void Dispose()
    {
        AppDomain.CurrentDomain.ProcessExit -= OnExit;
        _resumed.TrySetResult();
        _thread.Join(CleanupTimeMax);
    }

    private void Invoke(CollectedTest test)
    {
        int position = -1;
        using var instance = new TestInstance(test.Test);
        ScenarioCollector.Collect(() => instance.Run(test.Row), subject =>
        {
            if (Interlocked.Increment(ref position) == test.Position && subject.GetType() == test.Subject!.GetType())
            {
                _reached.SetResult((IScenario)subject);
                _resumed.Task.Wait();
            }
        });
    }
#pragma warning restore VSTHRD002

    private void OnExit(object? sender, EventArgs arguments) => Dispose();
}
