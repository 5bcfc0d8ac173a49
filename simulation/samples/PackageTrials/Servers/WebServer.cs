using System.Collections.Concurrent;
using Grpc.AspNetCore.Server.Model;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace PackageTrials.Servers;

/// <summary>Kestrel on port 80.</summary>
internal static class WebServer
{
    /// <summary>Answers with the path and body of the request. No path may be posted twice.</summary>
    public static Task ServeHttpAsync()
    {
        var posted = new ConcurrentDictionary<string, bool>();
        WebApplication app = CreateBuilder(HttpProtocols.Http1).Build();
        app.Run(async context =>
        {
            string path = context.Request.Path.Value![1..];
            using var reader = new StreamReader(context.Request.Body);
            string answer = path + await reader.ReadToEndAsync();
            Check.That(!HttpMethods.IsPost(context.Request.Method) || posted.TryAdd(path, true), $"{path} was posted twice");
            context.Response.StatusCode = await TryWorkAsync() ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
            await context.Response.WriteAsync(answer);
        });
        return app.RunAsync();
    }

    public static Task ServeGrpcAsync()
    {
        WebApplicationBuilder builder = CreateBuilder(HttpProtocols.Http2);
        builder.Services.AddRouting().AddSingleton<EchoService>().AddSingleton<IServiceMethodProvider<EchoService>, EchoService>();
        builder.Services.AddGrpc();
        WebApplication app = builder.Build();
        app.MapGrpcService<EchoService>();
        return app.RunAsync();
    }

    /// <summary>Takes up to a quarter of a second, and fails one time in ten.</summary>
    public static async Task<bool> TryWorkAsync()
    {
        await Task.Delay(Random.Shared.Next(1 << Random.Shared.Next(9)));
        return Random.Shared.Next(10) != 0;
    }

    private static WebApplicationBuilder CreateBuilder(HttpProtocols protocols)
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.ListenAnyIP(80, port => port.Protocols = protocols));
        builder.Services.Configure<HostOptions>(static host => host.ShutdownTimeout = TimeSpan.FromSeconds(1));
        return builder;
    }
}
