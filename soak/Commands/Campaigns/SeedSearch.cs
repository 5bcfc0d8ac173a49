using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Soak.Results;
using SimGraph.Soak.Scenarios;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Commands.Campaigns;

/// <summary>Consecutive seeds and their sweeps.</summary>
internal sealed class SeedSearch(Variant variant) : ISearchMethod
{
    public bool NeedsOneScenario => variant != Variant.Plain;

    public int JobsMax => int.MaxValue;

    public string SeedLabel => "seeds from";

    /// <summary>Used by <c>soak</c> when it bisects, and by <c>mutants</c> to repeat a sweep.</summary>
    public static Option<string> VariantOption() => new("--variant") { Hidden = true, DefaultValueFactory = static _ => Variant.Run };

    public CampaignPart PartOf(WeightedScenario one, ExplorerOptions options)
    {
        try
        {
            _ = variant.CaseOf(options.FromSeed).PlanIn(one.Scenario, options.Profile);
        }
        catch (UsageException exception)
        {
            throw new UsageException($"--variant: {exception.Message}");
        }

        ISweepPlanner? sweeps = variant == Variant.Plain ? Sweep.PlannerFor(one.Scenario, options.Profile) : null;
        var source = new SeedSource(options.FromSeed, sweeps) { CaseOf = variant.CaseOf };
        return new CampaignPart(one.Scenario, options with { Sweeps = sweeps }, source, one.Weight);
    }

    public CampaignReport Complete(IScenario scenario, CampaignReport report, bool isAlone, Terminal terminal) =>
        ScenarioAssembly.CompareWithNewProcess(scenario, report, terminal.Interrupted);
}
