namespace SimGraph.Storage.Lsm;

/// <summary>One level of a tree.</summary>
/// <param name="Tables">Number of tables.</param>
/// <param name="Bytes">Total size of the tables' files.</param>
/// <param name="Entries">Number of versions in the tables.</param>
public readonly record struct LsmLevel(int Tables, long Bytes, long Entries);
