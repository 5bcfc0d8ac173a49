using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Storage.Graph;
using SimGraph.Properties.Tracing;
using SimGraph.Replication;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workloads.GraphCommands;

/// <summary>
/// A client that sends every kind of operation, with all kinds of values, to elements and names of its own. Many commands are refused.
/// <see cref="ModelChecker"/> judges their effects, and the client must receive the model's outcome.
/// </summary>
internal sealed class GraphCommandWorkload : Workload, IMachineProgram
{
    private const string NamePrefix = "g-";
    private const int ChoicesPerCommand = 32;
    private readonly List<ElementId> _created = [];
    private long _answered;

    private GraphCommandWorkload(ClusterRun run)
        : base(run)
    {
        Machine = run.Programs.AddMachine("g1");
        run.Programs.Add(this);
        Restrictions.OutcomeNeeded.AppliesIf(run.Plan.Acknowledgements is not null, World);
    }

    public static WorkloadKind Kind { get; } = new(
        "graph-commands", static plan => plan.GraphCommands is not null, static run => new GraphCommandWorkload(run))
    {
        AddTo = static (plan, planner) =>
            plan with { GraphCommands = new() { PauseMax = TimeSpan.FromMilliseconds(100 + planner.Draw("graph-commands.pause", 400)) } },
        Clients = static _ => 1,

        // Four operations, each with two values that are just too long for an index.
        CommandBytes = 9 * GraphLimits.IndexedValueBytesMax,
    };

    public Machine Machine { get; }

    public override IEnumerable<Machine> Writers => [Machine];

    public void Boot() => Machine.Boot(SendAllAsync);

    public override void Start(TaskScope faults) =>
        Run.AddGoal(MajorityProgress.Check, $"{Machine.Name} receives no outcomes", () => _answered, () => Run.CanServe(Machine));

    public override async Task QuiesceAsync()
    {
        await Run.WaitForProgressAsync(() => [_answered], "liveness.no-progress");
        await Run.Programs.EndAsync(Writers, Run.Plan.StopLimit);
    }

    private async Task SendAllAsync(IPlatform platform, CancellationToken stop)
    {
        Random random = platform.Random.Get("workload");
        var client = new GraphClient(platform, Cluster.Client);
        while (await platform.Clock.TryDelayAsync((Run.Plan.GraphCommands!.PauseMax * random.NextDouble()) + Run.ExtraPause, stop))
        {
            try
            {
                GraphCommand command = Make(random);
                WriteAnswer answer = await client.WriteAsync(command, WriteAcknowledgement.Quorum, stop);
                Check(command, answer.Outcome!, Cluster.Model.OutcomeOf(client.LastWrite));
            }
            catch (Exception exception) when (exception is OutcomeUnknownException or OperationCanceledException or TimeoutException)
            {
                World.Count("client.graph-commands-unanswered");
            }
        }

        await client.StopAsync();
    }

    private GraphCommand Make(Random random)
    {
        var maker = new CommandMaker(
            [.. Enumerable.Range(0, ChoicesPerCommand).Select(_ => random.Next())], Existing(ElementKind.Node), Existing(ElementKind.Edge),
            NamePrefix);
        return random.Next(3) == 0 ? maker.MakeDense() : maker.Make();

        List<ElementId> Existing(ElementKind kind) => _created.FindAll(id => Cluster.Model.Graph.Find(kind, id) is not null);
    }

    private void Check(GraphCommand command, GraphOutcome outcome, GraphOutcome? expected)
    {
        _answered++;
        World.Count(outcome.IsApplied ? "client.graph-commands-applied" : "client.graph-commands-refused");
        if (!outcome.Equals(expected))
        {
            World.Fail(
                ViolationClass.Safety, "graph.outcome",
                $"{Machine.Name}: {GraphText.Of(command)} ended with {outcome}, "
                + $"but the model expects {expected?.ToString() ?? "no entry"}");
        }

        // A step of an index build returns the last element that it has read, which may belong to another workload.
        if (command.Operations is not [BuildIndex])
        {
            _created.AddRange(
                outcome.Results.Where(static one => one.Kind == OperationResultKind.Element).Select(static one => one.Element));
        }
    }
}
