namespace SimGraph.Storage.Log;

/// <summary>Where a log begins and ends.</summary>
/// <param name="Start">The log begins after this position.</param>
/// <param name="Last">Index of the last accepted entry, or of the start if there is none.</param>
internal readonly record struct LogExtent(LogPosition Start, ulong Last);
