namespace SimGraph.Rules.Calls;

/// <summary>What one command does to keys or documents. For SQL, <see cref="TableNames"/> reads that from the statements.</summary>
/// <param name="Name">A collection, or the pattern of a key.</param>
/// <param name="Kind">What happens to it.</param>
internal sealed record DataAccess(string Name, DataAccessKind Kind)
{
    /// <summary>The fields that must have given values.</summary>
    public IReadOnlyList<string> Filter { get; init; } = [];
}
