using SimGraph.Properties.Tracing;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Properties.Http;

/// <summary>A cluster whose members serve HTTP, under faults, to clients that disconnect early and read slowly.</summary>
public sealed class HttpScenario : ScriptedScenario<HttpPlan>, IProtocolSource
{
    public override string Name => "http";

    public override string Description =>
        "1 to 3 members answer HTTP to clients that hang up and read slowly, under network and machine faults; an error's claim about a "
            + "write must be true";

    public override IReadOnlyList<string> RequiredProbes { get; } =
    [
        "http.body-too-slow", "http.busy", "http.client-gone", "http.cut-off", "http.foreign-host", "http.head-of-stream",
        "http.no-leader", "http.outcome-unknown", "http.problem-untold", "http.role-missing", "http.stopping", "http.time-limit",
        "http.token-missing", "http.token-unknown", "http.import-resumed", "http.unfinished",
    ];

    IReadOnlyList<IProtocol> IProtocolSource.Protocols => DatabaseProtocols.All;

    protected override Task PlayAsync(World world, IPlatform harness, HttpPlan plan) => new HttpRun(world, harness, plan).RunAsync();

    protected override HttpPlan Draw(PlanChoices choices, string profile) => new HttpPlanner(choices, profile, RequiredProbes).Draw();
}
