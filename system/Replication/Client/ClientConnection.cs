using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Client;

/// <summary>A client's connection to one node: one request at a time.</summary>
/// <param name="dialled">A connection that has completed its handshake.</param>
/// <param name="address">The node's address.</param>
/// <param name="writer">Reused across the client's successive connections.</param>
/// <param name="openedAt">When the connection was opened, on the monotonic clock.</param>
/// <param name="ageTimeout">The connection's maximum age.</param>
internal sealed class ClientConnection(
    DialledConnection dialled, NetworkAddress address, FrameWriter writer, TimeSpan openedAt, TimeSpan ageTimeout) : IClientConnection
{
    /// <summary>A process may have many idle clients, so none keeps a larger buffer after a request.</summary>
    public const int KeptBytesMax = 128 * 1024;

    private readonly TimeSpan _openedAt = openedAt;
    private TimeSpan _usedAt = openedAt;

    public NetworkAddress Address => address;

    public ClusterUid? Cluster => dialled.Folder?.Cluster;

    public int Node => dialled.Node;

    public static Task<Fallible<DialledConnection>> TryDialAsync(
        IPlatform platform, ClientOptions options, NetworkAddress address, CancellationToken cancellationToken)
    {
        var hello = new HandshakeRequest(HandshakeRequest.CurrentVersion, HandshakeRole.Client, From: 0, To: 0, options.ClusterId);
        var limits = new DialLimits(options.ConnectLimit, options.HandshakeLimit, options.FramePayloadMax);
        IPlatform presenting = options.Credential?.PresentedOn(platform) ?? platform;
        return DialledConnection.TryDialAsync(presenting, address, hello, limits, cancellationToken);
    }

    /// <exception cref="ProtocolException">The frame is not a response.</exception>
    public static ClientResponse DecodeResponse(NetworkAddress address, FrameKind kind, ReadOnlyMemory<byte> payload) =>
        kind == FrameKind.ClientResponse
            ? ClientResponse.Decode(payload.Span)
            : throw new ProtocolException($"{address} sent a frame of kind {(byte)kind} instead of a response");

    public bool IsDue(TimeSpan now, TimeSpan idleTimeout) => now - _openedAt > ageTimeout || now - _usedAt > idleTimeout;

    public void Touch(TimeSpan now) => _usedAt = now;

    public async Task<ClientResponse> AskAsync(ClientRequest request, CancellationToken cancellationToken) =>
        (await TryAskAsync(request, cancellationToken)).GetOrThrow();

    public async Task<Fallible<ClientResponse>> TryAskAsync(ClientRequest request, CancellationToken cancellationToken)
    {
        writer.Clear();
        writer.Write(request);
        await dialled.Connection.WriteAsync(writer.Written, cancellationToken);
        writer.Clear(KeptBytesMax);
        dialled.Reader.KeptCapacity = KeptBytesMax;
        FrameKind kind;
        ReadOnlyMemory<byte> payload;
        while (!dialled.Reader.TryRead(out kind, out payload))
        {
            if (!dialled.Reader.EndFill(await dialled.Reader.BeginFillAsync(cancellationToken)))
            {
                return dialled.Reader.Error
                    ?? new NetworkException(NetworkError.Reset, $"{address} closed the connection before it answered");
            }
        }

        ClientResponse response = DecodeResponse(address, kind, payload);
        dialled.Reader.Trim();
        return response.Id == request.Id
            ? response
            : throw new ProtocolException($"{address} answered request {response.Id} where request {request.Id} is open");
    }

    public async Task CloseAsync()
    {
        dialled.Connection.Abort();
        await dialled.Connection.DisposeAsync();
    }
}
