using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>A condition on one property. An element without the property does not meet it.</summary>
/// <param name="Key">The property name.</param>
/// <param name="Condition">The condition that the value must meet.</param>
public sealed record PropertyFilter(string Key, PropertyCondition Condition);
