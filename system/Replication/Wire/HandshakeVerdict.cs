namespace SimGraph.Replication.Wire;

/// <summary>The accepting side's decision about a handshake. Values are part of the wire format.</summary>
internal enum HandshakeVerdict : byte
{
    /// <summary>Refused permanently: the request is not valid for this node.</summary>
    Refused = 0,

    Accepted = 1,

    /// <summary>Refused temporarily; the same request may be accepted later.</summary>
    Busy = 2,
}
