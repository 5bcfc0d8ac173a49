namespace SimGraph.Storage.Lsm.Tables;

/// <summary>The result of looking up a key in a table.</summary>
/// <param name="Found">False if the table has no version of the key that is visible at the requested sequence.</param>
/// <param name="Kind">Put or delete.</param>
/// <param name="Sequence">Sequence number of the version.</param>
/// <param name="Value">Value of a put: a slice of an immutable block, valid forever.</param>
internal readonly record struct TableLookup(bool Found, EntryKind Kind, ulong Sequence, ReadOnlyMemory<byte> Value);
