namespace SimGraph.Soak.Nightly.State;

/// <summary>What a session did with one scenario and profile.</summary>
internal sealed record ScenarioTotals(string Scenario, string Profile, long Runs, TimeSpan VirtualTime, TimeSpan CpuTime)
{
    public ScenarioTotals Plus(ScenarioTotals next) =>
        this with { Runs = Runs + next.Runs, VirtualTime = VirtualTime + next.VirtualTime, CpuTime = CpuTime + next.CpuTime };
}
