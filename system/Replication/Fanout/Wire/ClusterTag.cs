using SimGraph.Cluster.Consensus;

namespace SimGraph.Replication.Fanout.Wire;

/// <summary>
/// A short form of a cluster's UID, for the messages that older programs must also read, and which therefore cannot grow. A tag is
/// negative, and takes the place of a number that older programs never make negative.
/// </summary>
internal static class ClusterTag
{
    /// <summary>The tag of a sender that does not know the UID yet.</summary>
    public const int Unknown = int.MinValue;

    public static int Of(ClusterUid cluster) => cluster.IsKnown ? unchecked((int)cluster.Value) | Unknown | 1 : Unknown;

    public static bool IsTag(int number) => number < 0;
}
