namespace SimGraph.Storage.Lsm;

/// <summary>The result of verifying an entire tree.</summary>
/// <param name="Tables">Number of tables read.</param>
/// <param name="Entries">Number of versions in those tables.</param>
/// <param name="Bytes">Total size of the tables' files.</param>
/// <param name="Problems">The problems found; empty if there are none.</param>
public sealed record LsmVerification(int Tables, long Entries, long Bytes, IReadOnlyList<string> Problems)
{
    public bool IsGood => Problems.Count == 0;
}
