namespace SimGraph.Rules.Calls;

/// <summary>What a statement does with a name.</summary>
[Flags]
internal enum SqlUse
{
    None = 0,
    Read = 1,
    Inserted = 2,
    UpdatedOrDeleted = 4,
    Written = Inserted | UpdatedOrDeleted,
    TestedForNull = 8,
    BelowValue = 16,
    EqualToValue = 32,
    Called = 64,
}

/// <summary>A table, a column or a function without its quotes, such as <c>state</c> with the full name <c>jobs.state</c>.</summary>
internal sealed record SqlName(SqlUse Use, string Name, string FullName);
