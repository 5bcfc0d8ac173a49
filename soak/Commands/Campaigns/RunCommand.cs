using System.CommandLine;
using SimGraph.Soak.Results;
using SimGraph.Soak.Startup;

namespace SimGraph.Soak.Commands.Campaigns;

/// <summary><c>simgraph run</c>: a campaign over many seeds.</summary>
internal static class RunCommand
{
    public const string Name = ChildTool.Run;

    private const string Description =
        "Runs seeds until the time is up, no seed is left, or a check fails. Without --scenario, the scenarios of all parts of the "
        + "database share the time; with --seeds, only `cluster` runs.";

    public static Example[] Examples { get; } =
    [
        new("simgraph run", "the whole database for 30 seconds on all cores, ending at the first violation"),
        new("simgraph run --seeds 10000 --profile swarm", "a fixed range: the same result on every machine"),
        new("simgraph run --time 8h --keep-going --artifacts out", "a night; violations are grouped by class and name"),
    ];

    public static Command Create(SearchCommand search)
    {
        Option<string> variant = SeedSearch.VariantOption();
        return search.Complete(
            new Command(Name, Description) { variant }, new CampaignOptions(),
            parsed => new SeedSearch(Variant.Parse(parsed.GetRequiredValue(variant))));
    }
}
