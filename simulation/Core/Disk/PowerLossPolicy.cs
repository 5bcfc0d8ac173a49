namespace SimGraph.Simulation.Disk;

/// <summary>How power loss treats unflushed data.</summary>
public enum PowerLossPolicy
{
    /// <summary>The run's choices decide for each change.</summary>
    Chosen,

    /// <summary>All unflushed data is lost.</summary>
    LosesAll,

    /// <summary>Nothing is lost.</summary>
    LosesNothing,
}
