namespace SimGraph.Rules.Rows;

/// <summary>What has happened to a row.</summary>
internal enum RowChangeKind
{
    Inserted,
    Updated,
    Deleted,

    /// <summary>Stands for all rows of a database that could not be read, so that they do not count as unchanged.</summary>
    Unknown,
}
