using SimGraph.Runtime.Network;

namespace SimGraph.Cluster.Discovery;

/// <summary>Provides the first addresses to contact for a node that knows no members. Thread-safe.</summary>
public interface ISeedSource
{
    /// <summary>Maximum number of seeds that a source returns.</summary>
    const int SeedsMax = 64;

    /// <summary>
    /// The distinct discovery addresses to announce to, in a fixed order; possibly none. An unreachable service does not cause a failure.
    /// </summary>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    Task<IReadOnlyList<NetworkAddress>> FindAsync(CancellationToken cancellationToken);
}
