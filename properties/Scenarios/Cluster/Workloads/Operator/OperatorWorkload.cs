using SimGraph.Runtime.Tasks;

namespace SimGraph.Properties.Cluster.Workloads.Operator;

/// <summary>An operator that adds, removes, moves and replaces members, sometimes by mistake.</summary>
internal sealed class OperatorWorkload : Workload
{
    private readonly ClusterOperator _operator;

    private OperatorWorkload(ClusterRun run)
        : base(run) => _operator = new ClusterOperator(World, run.Programs.AddMachine("op"), run.Plan, Cluster);

    public static WorkloadKind Kind { get; } = new(
        "operator", static plan => plan.Operator.Changes.Count + plan.Damage.Count > 0, static run => new OperatorWorkload(run));

    public override void Start(TaskScope faults)
    {
        _operator.Machine.Boot(_operator.RunAsync);
        Run.Programs.EndingWithFaults.Add(_operator.Machine);
    }

    /// <summary>An added node must catch up and become a voter, although the writes never pause.</summary>
    public override Task QuiesceAsync()
    {
        _operator.Machine.Boot(_operator.PromoteAllAsync);
        return Run.Steady.WriteDuringAsync(() => Run.WaitUntilAsync(
            () => !_operator.Machine.IsOn, "liveness.not-promoted",
            () => $"a learner has no vote; the last refusal: {_operator.LastRefusal}"));
    }
}
