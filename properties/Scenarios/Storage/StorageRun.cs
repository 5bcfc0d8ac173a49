using System.Globalization;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Properties.Storage;

/// <summary>One run of a storage scenario.</summary>
/// <param name="request">The request, including its listeners.</param>
/// <param name="plan">The plan of the run.</param>
/// <param name="seed">The seed from which the worlds' choices are derived.</param>
/// <param name="silent">An earlier execution of the same run, which selects the worlds whose events reach the listeners.</param>
internal sealed class StorageRun(ScenarioRequest request, StoragePlan plan, ulong seed, StorageRun? silent = null)
{
    // Shows how many operations were planned, and how many remain after shrinking.
    private const string PlannedCounter = "storage.operations-planned";
    private readonly WorldSeries _worlds =
        new(request, seed, plan.ChancePoints, number => silent?.IsShown(number) == true, silent?.Origins);

    /// <summary>The crashes that led to the violation, as far as they are known.</summary>
    private DiskOrigin[] Origins => _worlds is { Violation: not null, Origin: { } origin } ? [.. origin.Chain()] : [];

    // A crossover may have mixed the plans of two components, and one component cannot open the other's data.
    private WorkloadPlan[] Workloads => [.. plan.Workloads.Where(workload => workload.GetType() == plan.Workloads[0].GetType())];

    private LifePlan[] Lives => [.. plan.Lives.Where(life => life.Workload.GetType() == plan.Lives[0].Workload.GetType())];

    public ScenarioOutcome Run()
    {
        WorkloadPlan[] workloads = Workloads;
        _worlds.Count($"storage.runs.{plan.Mode}");
        if (plan.Mode == StorageMode.Lives)
        {
            LifePlan[] lives = Lives;
            _worlds.Count(PlannedCounter, lives.Sum(static life => (long)life.Workload.Amount));
            new LivesExplorer(_worlds, seed).Explore(lives);
        }
        else if (workloads.Length > 0)
        {
            _worlds.Count(PlannedCounter, workloads.Sum(static workload => (long)workload.Amount));
            Explore(workloads);
        }

        return new ScenarioOutcome(_worlds.Result(), [.. Options()]);
    }

    private bool IsShown(long world) => world == _worlds.Worlds - 1
        || (Origins is [_, ..] origins ? origins.Any(origin => origin.Point.World == world) : world == 0 || world == _worlds.LastWorkload);

    private void Explore(WorkloadPlan[] workloads)
    {
        IStorageWorkload? before = workloads.Length > 1 ? workloads[0].Create() : null;
        switch (plan.Mode)
        {
            case StorageMode.CrashPoints:
                WorkloadPlan idle = workloads[0].WithoutOperations();
                int depthMax = Math.Min(plan.Limits.DepthMax, workloads.Length);
                new CrashExplorer(_worlds, plan.Limits with { DepthMax = depthMax }, seed)
                    .Explore(depth => (depth < workloads.Length ? workloads[depth] : idle).Create());
                break;
            case StorageMode.Failures:
                new FailureExplorer(_worlds, plan.Limits, seed).Explore(workloads[^1].Create, before);
                break;
            case StorageMode.Stops:
                new StopExplorer(_worlds, plan.Limits, seed).Explore(workloads[^1].Create, before);
                break;
            case StorageMode.Rot when workloads[^1].Create() is IRotCheck rotting:
                new RotExplorer(_worlds, plan.Limits, seed).Explore((IStorageWorkload)rotting);
                break;
            default:
                break;
        }
    }

    private IEnumerable<KeyValuePair<string, string>> Options() =>
    [
        KeyValuePair.Create("mode", plan.Mode.ToString()),
        KeyValuePair.Create("worlds-seed", seed.ToString(CultureInfo.InvariantCulture)),
        .. plan.Workloads.Select(
            static (workload, place) =>
                KeyValuePair.Create(string.Create(CultureInfo.InvariantCulture, $"plan[{place}]"), workload.ToString())),
        .. plan.Lives.Select(
            static (life, place) => KeyValuePair.Create(string.Create(CultureInfo.InvariantCulture, $"life[{place}]"), life.ToString())),
    ];
}
