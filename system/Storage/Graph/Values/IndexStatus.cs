namespace SimGraph.Storage.Graph;

/// <summary>An index, and the progress of its build.</summary>
/// <param name="Definition">The indexed property and element kind.</param>
/// <param name="Entries">Number of elements indexed so far.</param>
/// <param name="BuiltTo">The last element that the build has read, in id order; null once the build has finished.</param>
public sealed record IndexStatus(IndexDefinition Definition, long Entries, ElementId? BuiltTo);
