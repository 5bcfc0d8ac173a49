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

    /// <summary>
    /// Like <see cref="Chosen"/>, but a write that is not lost keeps at least its first sector. So an append within one sector never
    /// leaves zeros at the end of a file.
    /// </summary>
    KeepsFirstSector,
}
