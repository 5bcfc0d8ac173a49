namespace SimGraph.Simulation.Disk;

/// <summary>Makes one decision about the disk. Zero always means the mildest outcome, so that shrinking moves towards no loss.</summary>
/// <param name="what">A stable dotted name.</param>
/// <param name="bound">The exclusive upper bound of the answer; at least 1.</param>
internal delegate uint DiskChooser(string what, uint bound);
