using SimGraph.Replication;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>How the writes of a run are acknowledged.</summary>
/// <param name="Default">The default of the nodes.</param>
/// <param name="AllLimit">How long a leader waits for all members.</param>
/// <param name="DefaultPercent">The share of writes that use the default of the nodes.</param>
/// <param name="AsynchronousPercent">The share of writes that wait only for the leader.</param>
/// <param name="AllPercent">The share of writes that wait for all members. The rest wait for a quorum.</param>
public sealed record AcknowledgementPlan(
    WriteAcknowledgement Default, TimeSpan AllLimit, int DefaultPercent, int AsynchronousPercent, int AllPercent)
{
    /// <summary>Maps a random number below 100 to the level that a write requests.</summary>
    public WriteAcknowledgement Of(int drawn) =>
        drawn < DefaultPercent ? WriteAcknowledgement.ClusterDefault
        : drawn < DefaultPercent + AsynchronousPercent ? WriteAcknowledgement.Asynchronous
        : drawn < DefaultPercent + AsynchronousPercent + AllPercent ? WriteAcknowledgement.All
        : WriteAcknowledgement.Quorum;
}
