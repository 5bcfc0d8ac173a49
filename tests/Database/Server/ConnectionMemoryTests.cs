using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Server.Http;
using SimGraph.Tests.Runtime.Tls;
using Xunit;

namespace SimGraph.Tests.Server;

/// <summary>Tests the limits of request heads on a real Kestrel.</summary>
public sealed class ConnectionMemoryTests
{
    private const int BudgetBytes = 512 * 1024;
    private const string Usual = "GET / HTTP/1.1\r\nHost: a\r\n\r\n";
    private const string Ok = "HTTP/1.1 200 OK";

    /// <summary>The budget has room for one such head.</summary>
    private static readonly string Long = $"GET / HTTP/1.1\r\nHost: a\r\nX: {new string('x', 24_000)}\r\n\r\n";

    private readonly TaskCompletionSource _holding = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _served;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_long_head_without_room_is_not_served_and_usual_requests_are(bool isComplete)
    {
        await using WebApplication server = await StartAsync(tls: null);
        await using Stream holder = await ConnectAsync(server);
        await holder.WriteAsync(Encoding.ASCII.GetBytes(Long.Replace("GET / ", "GET /hold ", StringComparison.Ordinal)), Cancellation);
        await _holding.Task.WaitAsync(Cancellation);

        await using Stream refused = await ConnectAsync(server);
        Assert.Empty(await AskAsync(refused, isComplete ? Long : Long[..^4]));
        await using Stream usual = await ConnectAsync(server);
        Assert.Contains(Ok, await AskAsync(usual, Usual));
        Assert.Equal(2, _served);
    }

    [Fact]
    public async Task A_connection_that_holds_much_of_the_memory_is_not_kept_open()
    {
        await using WebApplication server = await StartAsync(tls: null);
        await using Stream client = await ConnectAsync(server);
        Assert.Equal([Ok, "Connection: close"], (await AskAsync(client, Long)).Intersect([Ok, "Connection: close"]));
    }

    [Theory]
    [InlineData("/read", false)]
    [InlineData("/read", true)]
    [InlineData("/", false)]
    public async Task Bodies_and_earlier_requests_do_not_count_as_a_head(string path, bool isChunked)
    {
        string body = new('x', 2 * BudgetBytes);
        string framed = isChunked
            ? $"Transfer-Encoding: chunked\r\n\r\n{body.Length:x}\r\n{body}\r\n0\r\n\r\n"
            : $"Content-Length: {body.Length}\r\n\r\n{body}";
        await using WebApplication server = await StartAsync(tls: null);
        await using Stream client = await ConnectAsync(server);
        for (int i = 0; i < 20; i++)
        {
            Assert.Contains(Ok, await AskAsync(client, $"POST {path} HTTP/1.1\r\nHost: a\r\nX: {new string('x', 3000)}\r\n{framed}"));
        }
    }

    [Fact]
    public async Task Further_connections_get_http_1_when_http_2_is_at_its_limit()
    {
        using var authority = new TestAuthority();
        TlsOptions files = authority.Issue("node", "localhost");
        TlsNetwork tls = await TlsNetwork.OpenAsync(
            new SocketNetwork(), files, TimeProvider.System, NullLoggerFactory.Instance, Cancellation);
        using X509Certificate2 pem = X509Certificate2.CreateFromPemFile(files.CertificatePath, files.KeyPath);
        using X509Certificate2 certificate = X509CertificateLoader.LoadPkcs12(pem.Export(X509ContentType.Pkcs12), password: null);
        using X509Certificate2 root = X509Certificate2.CreateFromPem(authority.Pem);
        await using WebApplication server = await StartAsync(tls);

        // A connection that has chosen HTTP/1.1 does not count.
        await using SslStream first = await ShakeHandsAsync(SslApplicationProtocol.Http11);
        Assert.Contains(Ok, await AskAsync(first, Usual));
        await using SslStream second = await ShakeHandsAsync(SslApplicationProtocol.Http2, SslApplicationProtocol.Http11);
        await using SslStream third = await ShakeHandsAsync(SslApplicationProtocol.Http2, SslApplicationProtocol.Http11);
        Assert.Equal(SslApplicationProtocol.Http2, second.NegotiatedApplicationProtocol);
        Assert.Equal(SslApplicationProtocol.Http11, third.NegotiatedApplicationProtocol);
        Assert.Contains(Ok, await AskAsync(third, Usual));

        async Task<SslStream> ShakeHandsAsync(params SslApplicationProtocol[] protocols)
        {
            var stream = new SslStream(await ConnectAsync(server));
            var options = new SslClientAuthenticationOptions
            {
                TargetHost = "localhost",
                ClientCertificates = [certificate],
                ApplicationProtocols = [.. protocols],
                CertificateChainPolicy = new X509ChainPolicy
                {
                    TrustMode = X509ChainTrustMode.CustomRootTrust,
                    CustomTrustStore = { root },
                    RevocationMode = X509RevocationMode.NoCheck,
                },
            };
            await stream.AuthenticateAsClientAsync(options, Cancellation);
            return stream;
        }
    }

    private static async Task<Stream> ConnectAsync(WebApplication server)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPAddress.Loopback, new Uri(server.Urls.Single()).Port, Cancellation);
        return new NetworkStream(socket, ownsSocket: true);
    }

    /// <summary>Returns the lines of a response without a body; none if the server ends the connection instead.</summary>
    private static async Task<List<string>> AskAsync(Stream connection, string request)
    {
        var lines = new List<string>();
        try
        {
            await connection.WriteAsync(Encoding.ASCII.GetBytes(request), Cancellation);
            using var reader = new StreamReader(connection, leaveOpen: true);
            while (await reader.ReadLineAsync(Cancellation) is { Length: > 0 } line)
            {
                lines.Add(line);
            }
        }
        catch (IOException)
        {
            // A reset also ends the connection.
        }

        return lines;
    }

    private async Task<WebApplication> StartAsync(TlsNetwork? tls)
    {
        var memory = new ConnectionMemory(BudgetBytes, http2ConnectionsMax: 1);
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration()
            .ConfigureKestrel(options => options.Listen(IPAddress.Loopback, 0, listen => HttpFront.Configure(listen, tls, memory)));
        WebApplication server = builder.Build();
        server.Run(context => ConnectionMemory.ServeAsync(context, ServeAsync));
        await server.StartAsync(Cancellation);
        return server;
    }

    private async Task ServeAsync(HttpContext context)
    {
        Interlocked.Increment(ref _served);
        if (context.Request.Path == "/read")
        {
            await context.Request.Body.CopyToAsync(Stream.Null, context.RequestAborted);
        }
        else if (context.Request.Path == "/hold")
        {
            _holding.SetResult();
            await Task.Delay(Timeout.Infinite, context.RequestAborted);
        }
    }
}
