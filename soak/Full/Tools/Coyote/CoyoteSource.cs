// Coyote's engine calls its test on a thread of its own, and only that thread may request choices. So the thread of the campaign passes
// each run to the engine's next iteration, and waits for it.

using System.Collections.Concurrent;
using SimGraph.Properties.Coyote;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Soak.Tools.Coyote;

#pragma warning disable VSTHRD002 // The engine has its own thread, and no caller has a synchronization context.

/// <summary>Runs whose choices Coyote's engine makes, for a campaign with one thread that ends at its first violation.</summary>
internal sealed class CoyoteSource : ICaseSource, IDisposable
{
    private readonly BlockingCollection<Func<IChoiceSource, Coverage, RunResult>> _runs = new(boundedCapacity: 1);
    private readonly CoyoteOptions _options;
    private readonly string _label;
    private readonly Task<CoyoteFinding> _engine;
    private uint _begun;
    private bool _isStuck;

    /// <param name="options">The strategy, the first seed and the number of runs.</param>
    /// <param name="label">The end of a recording's name.</param>
    public CoyoteSource(CoyoteOptions options, string label)
    {
        (_options, _label) = (options, label);
        _engine = Task.Factory.StartNew(
            () => CoyoteExplorer.Explore(options, (choices, coverage) => _runs.Take()(choices, coverage)), CancellationToken.None,
            TaskCreationOptions.LongRunning, TaskScheduler.Default);
    }

    public RunCase? Next() => _begun < _options.Runs ? new Iteration(_options.Seed + _begun++, _begun, this) { Label = _label } : null;

    public IReadOnlyList<RunCase> Observe(RunDigest run)
    {
        _isStuck = run is { Outcome: null, Violation.Name: StepWatchdog.ViolationName };
        return [];
    }

    /// <summary>Stops the engine. Returns its finding if the last run had a violation.</summary>
    public CoyoteFinding? Stop()
    {
        // An iteration that waits for a run throws, which ends the engine without a result.
        _runs.CompleteAdding();
        return !_isStuck && _engine.GetAwaiter().GetResult() is { Result.Violation: not null } finding ? finding : null;
    }

    public void Dispose()
    {
        Stop();
        _runs.Dispose();
    }

    private (ScenarioOutcome Outcome, ChoiceRecording Choices) RunInEngine(IScenario scenario, ScenarioRequest request)
    {
        var ended = new TaskCompletionSource<(ScenarioOutcome, ChoiceRecording)>();
        RunResult Run(IChoiceSource choices, Coverage coverage)
        {
            try
            {
                ScenarioOutcome outcome = scenario.Run(
                    request with { Choices = choices, Coverage = _options.Strategy == CoyoteStrategy.QLearning ? coverage : null });
                ended.SetResult((outcome, ((RecordingChoices)choices).Recording));
                return outcome.Result;
            }
            catch (Exception exception)
            {
                ended.SetException(exception);
                throw;
            }
        }

        _runs.Add(Run);
        Task.WaitAny(ended.Task, _engine);
        return ended.Task.IsCompleted ? ended.Task.GetAwaiter().GetResult()
            : throw new InvalidOperationException($"Coyote could not end a run: {_engine.GetAwaiter().GetResult().Report}");
    }

    private sealed record Iteration(ulong Seed, uint Number, CoyoteSource Source) : RunCase(Seed)
    {
        public override string Describe() => FormattableString.Invariant($"run {Number}, Coyote's seed {Seed}");

        public override (ScenarioOutcome Outcome, RunCase Repeatable) RunFirst(IScenario scenario, ScenarioRequest request, bool mayRepeat)
        {
            (ScenarioOutcome outcome, ChoiceRecording choices) = Source.RunInEngine(scenario, request);
            return (outcome, Replaying(choices));
        }
    }
}
