using System.Text;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Access;

/// <summary>The credential that the other end of an accepted connection presents. Used by the task of that connection.</summary>
internal sealed class Claimant(IPlatform platform, MemberKey key, IConnection connection)
{
    private byte[]? _exchange;
    private bool _isComplete;

    /// <summary>Begins the reason of each refusal that is due to the credential, so that a client knows that waiting is useless.</summary>
    public static string Denied => "access denied";

    public string Host => connection.RemoteAddress.Host;

    /// <summary>The bearer token, which is not checked yet; null if there is none.</summary>
    public string? Token { get; private set; }

    /// <summary>True if it has proved that it has the member key, or need not prove that.</summary>
    public bool IsMember { get; private set; } = key.IsOptional;

    /// <summary>True for a member that has already written the changes of this connection to its own audit log.</summary>
    public bool IsAudited => IsMember && _exchange is [1, ..];

    /// <summary>Why it may not act as a member; null if it may.</summary>
    public string? MemberRefusal => IsMember ? null : $"{Denied}: the caller is not a member, because {MemberKey.Missing}";

    /// <summary>Handles the frames of a credential. Returns false for the first other frame, and for all later ones.</summary>
    public async ValueTask<bool> TryReceiveAsync(FrameKind kind, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        if (_isComplete)
        {
            return false;
        }

        _isComplete = true;
        switch (kind)
        {
            case FrameKind.Token when _exchange is null:
                Token = Encoding.UTF8.GetString(payload.Span);
                return true;
            case FrameKind.KeyChallenge when _exchange is null && payload.Length == 1 + MemberKey.NonceBytes:
                byte[] nonce = MemberKey.NewNonce(platform);
                (_exchange, _isComplete) = ([.. payload.Span, .. nonce], false);
                await new CredentialFrame(FrameKind.KeyProof, [.. nonce, .. key.Prove(isOfDialler: false, _exchange)])
                    .SendAsync(connection, cancellationToken);
                return true;
            case FrameKind.KeyProof when _exchange is not null:
                IsMember |= key.Accepts(isOfDialler: true, _exchange, payload.ToArray());
                return true;
            default:
                return false;
        }
    }

    /// <summary>Reads the credential and the handshake after it. Returns null if the connection ends before.</summary>
    public async Task<HandshakeRequest?> ReadHelloAsync(FrameReader reader, CancellationToken cancellationToken)
    {
        do
        {
            while (reader.TryRead(out FrameKind kind, out ReadOnlyMemory<byte> payload))
            {
                if (!await TryReceiveAsync(kind, payload, cancellationToken))
                {
                    return kind == FrameKind.HandshakeRequest
                        ? HandshakeRequest.Decode(payload.Span)
                        : throw new ProtocolException($"the first frame is of kind {(byte)kind}, not a handshake");
                }
            }
        }
        while (await reader.FillAsync(cancellationToken));

        return null;
    }
}
