// Kestrel turns a request line and its headers into strings before the service sees the request, and keeps them until the connection's
// next request. Its limits apply to each request, so they multiply by the connections and their streams. With HTTP/1.1, long heads are
// charged as they arrive. With HTTP/2, heads are compressed and interleaved, so only a few connections may use it; the other clients get
// HTTP/1.1 in the TLS handshake.

using System.Net.Security;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;
using SimGraph.Storage.Budgets;

namespace SimGraph.Server.Http;

/// <summary>Limits the memory that the connections of an HTTP port hold for request heads. Thread-safe.</summary>
/// <param name="headBytesMax">For the long heads of HTTP/1.1.</param>
/// <param name="http2ConnectionsMax">The connections that may use HTTP/2 at a time.</param>
internal sealed class ConnectionMemory(long headBytesMax, long http2ConnectionsMax)
{
    /// <summary>The requests that an HTTP/2 connection may have in progress.</summary>
    public const int StreamsMax = 32;

    private readonly MemoryBudget _heads = new(headBytesMax);
    private long _http2Connections;

    /// <summary>Serves a request, unless its head was refused.</summary>
    public static Task ServeAsync(HttpContext context, RequestDelegate serve) =>
        context.Features.Get<RequestHeads>() is { } heads ? heads.ServeAsync(context, serve) : serve(context);

    /// <summary>The step of a connection before TLS.</summary>
    public async Task OfferHttp2Async(ConnectionContext connection, ConnectionDelegate next)
    {
        using var offer = new Http2Offer(this);
        if (Interlocked.Increment(ref _http2Connections) > http2ConnectionsMax)
        {
            offer.Dispose();
        }

        connection.Features.Set(offer);
        await next(connection);
    }

    /// <summary>The protocols that the TLS handshake of a connection may choose from.</summary>
    public static List<SslApplicationProtocol> ProtocolsOf(ConnectionContext connection) =>
        connection.Features.Get<Http2Offer>() is { IsOpen: true }
            ? [SslApplicationProtocol.Http2, SslApplicationProtocol.Http11]
            : [SslApplicationProtocol.Http11];

    /// <summary>The step of a connection after TLS, if there is any.</summary>
    public async Task ChargeHeadsAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        ReadOnlyMemory<byte> protocol = connection.Features.Get<ITlsApplicationProtocolFeature>()?.ApplicationProtocol ?? default;
        if (protocol.Span.SequenceEqual(SslApplicationProtocol.Http2.Protocol.Span))
        {
            await next(connection);
            return;
        }

        connection.Features.Get<Http2Offer>()?.Dispose();
        using MemoryLease memory = _heads.Open();
        var heads = new RequestHeads(connection, _heads, memory);
        connection.Features.Set(heads);
        connection.Transport = heads;
        await next(connection);
    }

    /// <summary>Counts as an HTTP/2 connection until it is disposed.</summary>
    private sealed class Http2Offer(ConnectionMemory owner) : IDisposable
    {
        public bool IsOpen { get; private set; } = true;

        public void Dispose()
        {
            if (IsOpen)
            {
                IsOpen = false;
                Interlocked.Decrement(ref owner._http2Connections);
            }
        }
    }
}
