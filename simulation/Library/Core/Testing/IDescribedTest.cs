using SimGraph.Simulation.Exploration;

namespace SimGraph.Simulation.Testing;

/// <summary>A scenario whose plans users do not write, so that its test reports them in words.</summary>
internal interface IDescribedTest
{
    ScenarioIdentity Identity { get; }

    /// <summary>Returns the steps of a plan, one on each line.</summary>
    string DescribePlan(object plan);

    /// <summary>Says what a campaign without violations has checked, and what not.</summary>
    string DescribePass(CampaignReport report);

    /// <summary>Explains an inconclusive campaign that more time would not help; null for others.</summary>
    string? DescribeShortcoming(CampaignReport report);
}
