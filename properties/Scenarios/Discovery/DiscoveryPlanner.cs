// Draws the shape of the cluster first, then the kinds of faults that the run has (swarm testing: Groce et al., 2012), and then the script.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Discovery;

/// <summary>Draws discovery plans for a profile.</summary>
public sealed class DiscoveryPlanner
{
    private readonly PlanChoices _choices;
    private readonly string _profile;
    private readonly FaultDraws _faults;

    /// <param name="choices">The source of the draws.</param>
    /// <param name="profile">One of <see cref="Profiles"/>.</param>
    public DiscoveryPlanner(PlanChoices choices, string profile)
    {
        Profiles.Check(profile);
        _choices = choices;
        _profile = profile;
        _faults = new FaultDraws(profile, Draw);
    }

    public DiscoveryPlan Draw()
    {
        int nodes = 3 + Draw("nodes", 5);
        var plan = new DiscoveryPlan
        {
            Nodes = nodes,
            Seeds = DrawSeeds(nodes),
            UsesNames = Draw("names", 2) == 1,
            SeedsListThemselves = Draw("seeds-list-themselves", 3) == 1,
            HasFullTables = Draw("full-tables", 3) == 1,
            HasFewConnections = Draw("few-connections", 3) == 1,
            SafetyTime = TimeSpan.FromSeconds(20 + Draw("safety-time", 100)),
            ExpireAfter = TimeSpan.FromSeconds(10 + Draw("expire-after", 50)),
            Network = new NetworkOptions { LatencyBase = TimeSpan.FromMicroseconds(50 + Draw("latency", 20_000)) },
        };
        return _profile == Profiles.Performance ? plan : AddFaults(plan);
    }

    /// <summary>Every node but the first has some earlier nodes as seeds, so the seeds connect all nodes.</summary>
    private List<IReadOnlyList<int>> DrawSeeds(int nodes)
    {
        var seeds = new List<IReadOnlyList<int>> { Array.Empty<int>() };
        for (int node = 1; node < nodes; node++)
        {
            int first = Draw("seed.first", node);
            seeds.Add([.. Enumerable.Range(0, node).Where(other => other == first || Draw("seed.more", 4) == 0)]);
        }

        return seeds;
    }

    private DiscoveryPlan AddFaults(DiscoveryPlan plan) => plan with
    {
        Options = Draw("options", 3) == 1 ? [.. DiscoveryOptionRanges.Table.Draw(Draw), .. DiscoveryOptionRanges.Service.Draw(Draw)] : [],
        IsUnattended = Draw("unattended", 2) == 1,
        HasQueries = Draw("queries", 3) == 1,
        ChancePoints = _faults.Enabled("chance-points"),
        ClockOffsetMax = TimeSpan.FromSeconds(_faults.Enabled("clock-offset") ? Draw("clock-offset-length", 100_000) : 0),
        Network = plan.Network with { Faults = _faults.OfNetwork() },
        Faults = DrawScript(plan),
        NameIsOutdatedFor = plan.UsesNames && Draw("outdated-name", 3) == 1
            ? plan.SafetyTime * Draw("outdated-name.percent", 100) / 100 : TimeSpan.Zero,
        KeepsAddresses = Draw("keeps-addresses", 3) == 1,
    };

    private List<DiscoveryFault> DrawScript(DiscoveryPlan plan)
    {
        FaultList supported = DiscoveryFault.Supported;
        List<DiscoveryFault> script = _faults.OfScript(
            supported.Kinds.Remove(MachineFaultKind.Starve), supported.KeyOf,
            new(First: 0..5_000, PauseMax: 2_000..12_000, DurationMax: 200..30_200) { LitePauseMax = 20_000, BrutalPauseMax = 3_000 },
            plan.SafetyTime,
            (at, kind, duration) =>
                new DiscoveryFault(at, kind, Draw("script.node", plan.Nodes), duration(), Draw("script.amount", 200_000) - 100_000));
        IEnumerable<DiscoveryFault> starvations = _faults.OfStarvation(plan.SafetyTime, plan.Nodes)
            .Select(static fault => new DiscoveryFault(fault.At, fault.Kind, fault.Machine, fault.Duration, fault.Other));
        return [.. script.Concat(starvations).OrderBy(static fault => fault.At)];
    }

    private int Draw(string option, int bound) => _choices.Draw(option, bound);
}
