using SimGraph.Replication.Wire;

namespace SimGraph.Replication.Discovery;

/// <summary>Distinguishes expected failures of a discovery request from bugs.</summary>
internal static class DiscoveryFailure
{
    /// <summary>True for an exception that only ends the connection.</summary>
    public static bool IsExpected(Exception exception) =>
        exception is DiscoveryRefusedException || ConnectionFailure.IsExpected(exception);
}
