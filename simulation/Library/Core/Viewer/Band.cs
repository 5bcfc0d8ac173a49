namespace SimGraph.Simulation.Viewer;

/// <summary>An interval in the lane of a machine.</summary>
/// <param name="Machine">The machine's name.</param>
/// <param name="Kind">What holds during the interval.</param>
/// <param name="Text">Its label.</param>
/// <param name="From">The number of the event that began it.</param>
/// <param name="To">The number of the event that ended it, or of the last event.</param>
internal sealed record Band(string Machine, BandKind Kind, string Text, long From, long To);
