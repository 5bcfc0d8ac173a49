namespace SimGraph.Transfer.Importing;

/// <summary>Parts of a file that were not imported.</summary>
/// <param name="File">The name of the file.</param>
/// <param name="What">Describes the parts, in the plural.</param>
/// <param name="Count">How many there are.</param>
internal sealed record IgnoredCount(string File, string What, long Count);
