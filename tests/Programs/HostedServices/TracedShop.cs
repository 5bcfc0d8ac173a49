using System.Diagnostics;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;

namespace SimGraph.HostedServices;

/// <summary>A server under TLS that calls itself, with activities, log entries and a file.</summary>
internal static partial class TracedShop
{
    private static readonly ActivitySource Source = new("Shop");

    public static async Task RunAsync()
    {
        // The length of an RSA signature is constant, so the handshake has the same size in every run.
        using var key = RSA.Create(2048);
        using X509Certificate2 certificate = new CertificateRequest("CN=me", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Logging.AddSimpleConsole(static options => options.ColorBehavior = LoggerColorBehavior.Enabled);
        builder.WebHost.UseKestrelCore().ConfigureKestrel(options => options.ListenAnyIP(443, port => port.UseHttps(
            new Microsoft.AspNetCore.Server.Kestrel.Https.TlsHandshakeCallbackOptions
            {
                OnConnection = _ => ValueTask.FromResult(new SslServerAuthenticationOptions { ServerCertificate = certificate }),
            })));
        await using WebApplication app = builder.Build();
        app.Run(context => SellAsync(context, app.Logger));
        await app.StartAsync();
        await BuyAsync(certificate);
        await Client.CallAsync(["http://nowhere/"]);
    }

    private static async Task BuyAsync(X509Certificate2 trusted)
    {
        using Activity? unheard = Source.StartActivity("buy");
        using var handler = new SocketsHttpHandler();
        handler.SslOptions.RemoteCertificateValidationCallback = (_, presented, _, _) => trusted.Equals(presented);
        using var client = new HttpClient(handler);
        await client.GetStringAsync(new Uri("https://localhost/apples"));
    }

    private static async Task SellAsync(HttpContext context, ILogger logger)
    {
        using var activity = new Activity("sell");
        activity.Start().SetTag("count", 3).SetTag("password", "hunter2").SetStatus(ActivityStatusCode.Error, "sold out");
        await File.WriteAllTextAsync("/tmp/traced-shop.txt", "3 apples");
        try
        {
            throw new InvalidOperationException(new string('x', 300));
        }
        catch (InvalidOperationException exception)
        {
            LogSoldOut(logger, exception);
        }

        await context.Response.WriteAsync(new string('a', 40_000));
    }

    [LoggerMessage(7, LogLevel.Error, "no apples are left")]
    private static partial void LogSoldOut(ILogger logger, Exception exception);
}
