// Kestrel in front of a node's HTTP service. It is only the transport: routing, limits and shutdown of requests belong to the service, and
// signal handling belongs to the process.
//
// With TLS, HTTP clients present a certificate like all other clients. Authorization is also left to the service.

using System.Net;
using System.Net.Security;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using SimGraph.Http;
using SimGraph.Http.Access;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Runtime.Time;

namespace SimGraph.Server.Http;

/// <summary>An open HTTP port.</summary>
internal sealed class HttpFront : IAsyncDisposable
{
    // What a connection reads ahead of Kestrel's parser.
    private const int ReadAheadBytes = 16 * 1024;

    // What a connection may buffer before the service reserves memory for it. The default of 1 MiB multiplies by the connections.
    private const int ReceiveBufferBytes = 64 * 1024;

    // The service ends every request before the port closes, so open connections are idle or still receiving a request. A client gets this
    // long to read the last bytes of its response.
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(1);

    // Bounded because shutdown waits for startup to finish.
    private static readonly TimeSpan ResolveTimeout = TimeSpan.FromSeconds(5);
    private readonly WebApplication _application;

    private HttpFront(WebApplication application) => _application = application;

    /// <summary>Opens the port.</summary>
    /// <param name="address">The address to listen on.</param>
    /// <param name="tls">Null for unencrypted HTTP.</param>
    /// <param name="service">Serves the requests.</param>
    /// <param name="needsTokens">Whether the service requires tokens.</param>
    /// <param name="logging">Receives Kestrel's warnings.</param>
    /// <exception cref="IOException">The address is in use.</exception>
    public static async Task<HttpFront> OpenAsync(
        NetworkAddress address, TlsNetwork? tls, HttpService service, bool needsTokens, ILoggerFactory logging)
    {
        IPAddress local = await ResolveAsync(address.Host);
        MemoryShares shares = MemoryShares.OfProcess();
        var memory = new ConnectionMemory(shares.HttpHeadBytesMax, shares.Http2ConnectionsMax);
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddSingleton(logging);
        builder.Services.AddSingleton<IHostLifetime, SilentLifetime>();
        builder.Services.Configure<HostOptions>(static options => options.ShutdownTimeout = CloseTimeout);
        builder.Services.Configure<SocketTransportOptions>(static options => options.MaxReadBufferSize = ReadAheadBytes);
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration().ConfigureKestrel(options =>
        {
            options.AddServerHeader = false;
            options.AllowHostHeaderOverride = true;
            options.Limits.MaxRequestBodySize = null;
            options.Limits.MaxConcurrentConnections = shares.HttpConnectionsMax;
            options.Limits.MaxRequestBufferSize = ReceiveBufferBytes;

            // The URL of a next page holds an indexed value of up to 4 KiB, with up to eight characters for each byte.
            options.Limits.MaxRequestLineSize = ReceiveBufferBytes;
            options.Limits.Http2.MaxStreamsPerConnection = ConnectionMemory.StreamsMax;
            options.Limits.Http2.InitialStreamWindowSize = ReceiveBufferBytes;
            options.Limits.Http2.InitialConnectionWindowSize = 2 * ReceiveBufferBytes;
            options.Listen(local, address.Port, listen => Configure(listen, tls, memory));
        });
        WebApplication application = builder.Build();
        RequestDelegate serve = context => service.ServeAsync(new KestrelExchange(context));
        application.Run(context => ConnectionMemory.ServeAsync(context, serve));
        await application.StartAsync();
        ILogger logger = logging.CreateLogger("SimGraph.Server");
        string scheme = tls is null ? "http" : "https";
        ServerLog.ServesHttp(logger, scheme, address);
        if (PortExposure.IsOpenToAll(local, needsCertificate: tls is not null, needsTokens))
        {
            HttpFrontLog.IsOpenToAll(logger, address);
        }

        return new HttpFront(application);
    }

    /// <summary>Closes the port and, within a second, the connections. Call it after the service has stopped.</summary>
    public async ValueTask DisposeAsync()
    {
        await _application.StopAsync();
        await _application.DisposeAsync();
    }

    private static async Task<IPAddress> ResolveAsync(string host)
    {
        using var deadline = Deadline.After(TimeProvider.System, ResolveTimeout, CancellationToken.None);
        try
        {
            return await SocketNetwork.ResolveAsync(host, deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            throw new TimeoutException(
                $"--http: the name '{host}' does not resolve within {ResolveTimeout.TotalSeconds:0} s; give an IP address, or * for all");
        }
    }

    /// <summary>Sets up the steps of a connection.</summary>
    internal static void Configure(ListenOptions listen, TlsNetwork? tls, ConnectionMemory memory)
    {
        if (tls is not null)
        {
            listen.Use(memory.OfferHttp2Async);
            listen.UseHttps(new TlsHandshakeCallbackOptions
            {
                OnConnection = async handshake =>
                {
                    SslServerAuthenticationOptions options = await tls.ServerOptionsAsync(handshake.CancellationToken);
                    options.ApplicationProtocols = ConnectionMemory.ProtocolsOf(handshake.Connection);
                    return options;
                },
            });
        }
        else
        {
            listen.Protocols = HttpProtocols.Http1;
        }

        listen.Use(memory.ChargeHeadsAsync);
    }

    private sealed class SilentLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
