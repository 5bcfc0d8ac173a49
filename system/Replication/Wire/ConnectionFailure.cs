using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Wire;

/// <summary>Distinguishes connection failures that are expected in operation from bugs.</summary>
internal static class ConnectionFailure
{
    /// <summary>True for an exception that only ends the connection.</summary>
    public static bool IsExpected(Exception exception) =>
        exception is NetworkException or FormatException or TimeoutException or ObjectDisposedException or HandshakeRefusedException;
}
