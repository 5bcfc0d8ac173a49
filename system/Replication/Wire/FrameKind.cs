namespace SimGraph.Replication.Wire;

/// <summary>The content of a frame. Values are part of the wire format.</summary>
internal enum FrameKind : byte
{
    /// <summary>First frame of the side that dialled: <see cref="HandshakeRequest"/>.</summary>
    HandshakeRequest = 1,

    /// <summary>First frame of the side that accepted: <see cref="HandshakeReply"/>.</summary>
    HandshakeReply = 2,

    /// <summary>A message of the consensus core.</summary>
    Consensus = 3,

    /// <summary>The snapshot whose chunks follow: <see cref="SnapshotHeader"/>.</summary>
    SnapshotHeader = 4,

    /// <summary>The next bytes of the announced snapshot.</summary>
    SnapshotChunk = 5,

    ClientRequest = 6,

    /// <summary>The answer to one <see cref="ClientRequest"/>.</summary>
    ClientResponse = 7,

    /// <summary>Requests a <see cref="Pong"/> from the other end of a peer connection.</summary>
    Ping = 8,

    /// <summary>Answers a <see cref="Ping"/>, or is a <see cref="ProgressNote"/>.</summary>
    Pong = 9,

    /// <summary>The announced snapshot is complete: <see cref="SnapshotEnd"/>.</summary>
    SnapshotEnd = 10,

    /// <summary>Answers a <see cref="SnapshotHeader"/>: <see cref="SnapshotResume"/>.</summary>
    SnapshotResume = 11,

    /// <summary>A client's bearer token, before any other frame.</summary>
    Token = 16,

    /// <summary>A member asks the accepting side to prove that it has the <see cref="Access.MemberKey"/>, before any other frame.</summary>
    KeyChallenge = 17,

    /// <summary>The proof of the accepting side, and then that of the dialling side.</summary>
    KeyProof = 18,

    DiscoveryRequest = 32,

    /// <summary>The answer to one <see cref="DiscoveryRequest"/>.</summary>
    DiscoveryAnswer = 33,
}
