using SimGraph.Properties.Tracing;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Properties.Fanout;

/// <summary>A cluster that publishes over ZeroMQ to local and remote read replicas and accepts forwarded writes, under faults.</summary>
public sealed class FanoutScenario : ScriptedScenario<FanoutPlan>, IProtocolSource
{
    public override string Name => "fanout";

    public override string Description =>
        "1 to 3 members publish over ZeroMQ to 1 to 3 read replicas and take forwarded writes, under network and machine faults";

    public override IReadOnlyList<string> RequiredProbes => FanoutProbes.Required;

    IReadOnlyList<IProtocol> IProtocolSource.Protocols => DatabaseProtocols.All;

    protected override Task PlayAsync(World world, IPlatform harness, FanoutPlan plan) => new FanoutRun(world, harness, plan).RunAsync();

    protected override FanoutPlan Draw(PlanChoices choices, string profile) => new FanoutPlanner(choices, profile).Draw();
}
