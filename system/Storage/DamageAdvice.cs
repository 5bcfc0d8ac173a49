namespace SimGraph.Storage;

/// <summary>What to do about a damaged file. A copy of another node's files is no repair, because it holds that node's votes.</summary>
public static class DamageAdvice
{
    /// <summary>The advice, as sentences without a final period.</summary>
    public const string Text = "Keep this folder, which may hold the only copy of some writes. If the other nodes of a cluster are a "
        + "majority, start this one on an empty folder and run 'simgraph-server member replace'; otherwise restore a backup";
}
