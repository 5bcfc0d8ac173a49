namespace SimGraph.Simulation.Viewer;

/// <summary>What holds for a machine during a <see cref="Band"/>. The script knows these by their names in lower case.</summary>
internal enum BandKind
{
    Up,
    Down,
    Paused,
    Leader,
    Role,
    Partition,
}
