using System.Text;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Access;

/// <summary>A client's token. The node answers it together with the handshake that follows.</summary>
internal sealed class BearerToken : Credential
{
    private readonly CredentialFrame _frame;

    public BearerToken(string token)
    {
        ArgumentNullException.ThrowIfNull(token);
        _frame = new CredentialFrame(FrameKind.Token, Encoding.UTF8.GetBytes(token));
        if (_frame.Length is 0 or > FrameFormat.HandshakePayloadMax)
        {
            throw new ArgumentException($"a token has 1 to {FrameFormat.HandshakePayloadMax} bytes, not {_frame.Length}");
        }
    }

    private protected override ValueTask PresentAsync(
        IPlatform platform, IConnection connection, NetworkAddress address, CancellationToken cancellationToken) =>
        _frame.SendAsync(connection, cancellationToken);
}
