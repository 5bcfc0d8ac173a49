using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Wire;

/// <summary>The other side understood the handshake and refused it.</summary>
internal sealed class HandshakeRefusedException(NetworkAddress address, HandshakeVerdict verdict, string reason)
    : Exception($"{address} refused the handshake: {reason}")
{
    /// <summary>True if retrying the same handshake cannot succeed while that node stays as it is.</summary>
    public bool IsFinal => verdict == HandshakeVerdict.Refused;
}
