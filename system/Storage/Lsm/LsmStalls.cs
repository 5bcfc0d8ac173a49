namespace SimGraph.Storage.Lsm;

/// <summary>Writes that had to wait for room.</summary>
/// <param name="Count">Number of stalls.</param>
/// <param name="Total">Total duration of all stalls.</param>
/// <param name="Longest">Duration of the longest stall.</param>
/// <param name="Histogram">
/// Stall counts by duration: below 1 ms, 1 to 2 ms, 2 to 4 ms and so on. The last bucket holds all longer stalls.
/// </param>
public sealed record LsmStalls(long Count, TimeSpan Total, TimeSpan Longest, IReadOnlyList<long> Histogram);
