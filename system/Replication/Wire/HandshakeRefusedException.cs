using SimGraph.Replication.Access;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Wire;

/// <summary>One side understood the handshake and refused it.</summary>
internal sealed class HandshakeRefusedException : Exception
{
    public HandshakeRefusedException(NetworkAddress address, HandshakeReply reply)
        : this($"{address} refused the handshake: {reply.Reason}", reply.Verdict == HandshakeVerdict.Refused)
    {
        Folder = reply.Reason == HandshakeReply.OtherName ? null : reply.Folder;
        IsDenied = reply.Reason.StartsWith(Claimant.Denied, StringComparison.Ordinal);
    }

    /// <summary>The dialling side refuses the node that has answered.</summary>
    public HandshakeRefusedException(string reason, bool isFinal)
        : base(reason) => IsFinal = isFinal;

    /// <summary>True if retrying the same handshake cannot succeed while that node stays as it is.</summary>
    public bool IsFinal { get; }

    /// <summary>True if the credential is missing or not valid.</summary>
    public bool IsDenied { get; }

    /// <summary>The data folder that the refusing node has named, unless its cluster has another name.</summary>
    public FolderClaim? Folder { get; }
}
