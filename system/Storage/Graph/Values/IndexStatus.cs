namespace SimGraph.Storage.Graph;

/// <summary>An index, and the progress of its build.</summary>
/// <param name="Definition">What it is on.</param>
/// <param name="Entries">How many elements it has so far.</param>
/// <param name="BuiltTo">The last element that the build has read, in the order of ids; null when it is finished.</param>
public sealed record IndexStatus(IndexDefinition Definition, long Entries, ElementId? BuiltTo);
