namespace SimGraph.Simulation.Exploration;

/// <summary>A scenario that describes its probes in plain words, for the summary of a campaign.</summary>
internal interface IDescribedProbes
{
    /// <summary>Returns the situation in plain words; null to show the name.</summary>
    string? DescribeProbe(string name);
}
