// A function decides only while it runs which machines get faults, and for how long. So its plan is found by running it: the plan is what
// RandomFaults has drawn. Drawing changes nothing else in a run, so a run that is given this plan is the same run.

using System.Collections.Concurrent;
using System.Reflection;
using SimGraph.Runtime;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Leaks;
using SimGraph.Simulation.Network;

namespace SimGraph.Simulation.Testing;

/// <summary>Wraps a test's function as a scenario.</summary>
internal sealed class FunctionScenario(string name, Func<World, IPlatform, Task> play, NetworkOptions network) : IShrinkingScenario
{
    private const int PlansMax = 1_024;

    /// <summary>The plans of recent seeds. Without them, each sweep would cost two runs.</summary>
    private readonly ConcurrentDictionary<(ulong Seed, string Profile), RandomFaultPlan> _plans = new();

    private readonly RepeatedScenario _repeated = new(play, () => new WorldOptions
    {
        Network = network with { Faults = NetworkFaultOptions.None },
        ChancePoints = false,
        RandomFaults = new(Profiles.Swarm, given: new()),
    });

    public string Name => name;

    public string Description => "a test function";

    public IReadOnlyList<string> RequiredProbes => [];

    public Type PlanType => typeof(RandomFaultPlan);

    public Assembly Assembly => play.Method.Module.Assembly;

    public BuildIdentity Build => BuildIdentity.Of(Assembly);

    /// <summary>Computed before any run, which may change the captured variables.</summary>
    public ScenarioIdentity Identity { get; } = ScenarioIdentity.Of(play, network);

    public ScenarioOutcome Run(ScenarioRequest request)
    {
        var faults = new RandomFaultSource(request.Profile, given: null);
        ScenarioOutcome outcome = Run(request, faults);
        if (request is { Windows: not null, Choices: null } && !outcome.Result.Stopped)
        {
            if (_plans.Count >= PlansMax)
            {
                _plans.Clear();
            }

            _plans[(request.Seed, request.Profile)] = faults.Played;
        }

        return outcome;
    }

    public ScenarioOutcome Run(ScenarioRequest request, object plan) =>
        Run(request, new RandomFaultSource(request.Profile, (RandomFaultPlan)plan));

    public object Plan(ScenarioRequest request)
    {
        if (request.Choices is null && _plans.TryGetValue((request.Seed, request.Profile), out RandomFaultPlan? known))
        {
            return known;
        }

        var faults = new RandomFaultSource(request.Profile, given: null);
        Run(new ScenarioRequest { Seed = request.Seed, Profile = request.Profile, Choices = request.Choices }, faults);
        return faults.Played;
    }

    public ShrinkReport? Shrink(ShrinkLoop loop, CancellationToken cancellation) => loop.Run(new Passes(), cancellation);

    private ScenarioOutcome Run(ScenarioRequest request, RandomFaultSource faults)
    {
        WorldOptions options = request.ToWorldOptions() with { Network = network, RandomFaults = faults, Growth = _repeated.GrowthOf };
        RunResult result = new World(options).Run(play);
        return new(result, Identity.AddTo(result.Violation is null ? [] : PlanListing.Of(faults.Played)));
    }

    /// <summary>A run without faults has nothing to remove, so its test fails at once.</summary>
    private sealed class Passes : IShrinkPasses
    {
        private readonly PlanPasses _general = new();

        public long StepsMax(ShrinkLoop loop) => _general.StepsMax(loop);

        public void Apply(ShrinkLoop loop)
        {
            if (loop.First.Result.Faults.Count > 0 || loop.Smallest.Plan is not RandomFaultPlan { Faults: [], Triggers: [], Next: null })
            {
                _general.Apply(loop);
            }
        }
    }
}
