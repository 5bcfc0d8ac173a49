namespace SimGraph.Simulation.Disk;

/// <summary>Follows the mode of a node through a journal. Each change is listed among those of the folder that has the node.</summary>
internal sealed class ModeChanges
{
    /// <summary>The mode that the device holds.</summary>
    internal int? Durable { get; set; }

    /// <summary>The sequence number of the change that has set it.</summary>
    internal long DurableSequence { get; set; }

    /// <summary>The last change, which may have been flushed.</summary>
    internal NameMark Latest { get; set; }
}
