using SimGraph.Replication.Wire;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Access;

/// <summary>One of the frames that present a credential at the start of a connection.</summary>
internal readonly record struct CredentialFrame(FrameKind Kind, byte[] Payload) : IFramePayload
{
    public int Length => Payload.Length;

    public void WriteTo(FrameWriter writer) => writer.WriteBytes(Payload);

    public ValueTask SendAsync(IConnection connection, CancellationToken cancellationToken)
    {
        var writer = new FrameWriter();
        writer.Write(this);
        return connection.WriteAsync(writer.Written, cancellationToken);
    }
}
