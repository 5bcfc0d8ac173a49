namespace SimGraph.Simulation.Exploration;

/// <summary>A scenario whose summary is read by people who do not know the names of its probes.</summary>
internal interface IDescribedProbes
{
    /// <summary>Returns the situation in plain words; null to show the name.</summary>
    string? DescribeProbe(string name);
}
