namespace SimGraph.Query;

/// <summary>A property by which results are sorted.</summary>
/// <param name="Key">The property name.</param>
/// <param name="IsDescending">True to sort the greatest value first.</param>
public sealed record SortKey(string Key, bool IsDescending = false);
