namespace SimGraph.Regression.Databases;

[Flags]
internal enum WriteKinds
{
    None = 0,
    Insert = 1,
    Update = 2,
    Delete = 4,
    All = Insert | Update | Delete,
}

/// <summary>What a statement may do to the rows of one table.</summary>
/// <param name="Table">The table, or one of its partitions.</param>
/// <param name="Kinds">The kinds of changes.</param>
/// <param name="IsCounted">Whether the server's number of changed rows includes them. It omits triggers, routines and cascades.</param>
internal sealed record TableWrite(Table Table, WriteKinds Kinds, bool IsCounted);
