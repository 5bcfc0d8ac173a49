namespace SimGraph.Storage.Lsm;

/// <summary>Hides all versions of the keys in [Start, End) whose sequence is below its own.</summary>
/// <param name="Start">First key hidden.</param>
/// <param name="End">First key after the range; above <paramref name="Start"/>.</param>
/// <param name="Sequence">Sequence number of the batch that deleted the range. Versions from the same batch are not hidden.</param>
internal readonly record struct RangeTombstone(ReadOnlyMemory<byte> Start, ReadOnlyMemory<byte> End, ulong Sequence);
