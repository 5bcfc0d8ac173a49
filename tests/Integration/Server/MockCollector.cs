using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Xunit;

namespace SimGraph.Tests.Server;

/// <summary>
/// Accepts OTLP on a loopback port. Protobuf stores names and ids verbatim, so a request can be searched as Latin-1 text.
/// </summary>
internal sealed class MockCollector : IAsyncDisposable
{
    private readonly WebApplication _application;
    private readonly ConcurrentDictionary<string, TaskCompletionSource<string>> _wanted = [];

    public MockCollector(HttpProtocols protocols)
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore()
            .ConfigureKestrel(options => options.Listen(IPAddress.Loopback, 0, listen => listen.Protocols = protocols));
        _application = builder.Build();
        _application.Run(ReceiveAsync);
    }

    public string Address => _application.Urls.Single();

    public Task StartAsync() => _application.StartAsync();

    /// <summary>Returns the path, Authorization header and body of the next request that contains the text.</summary>
    public Task<string> NextAsync(string text) =>
        _wanted.GetOrAdd(text, static _ => new(TaskCreationOptions.RunContinuationsAsynchronously)).Task
            .WaitAsync(TestContext.Current.CancellationToken);

    public ValueTask DisposeAsync() => _application.DisposeAsync();

    private async Task ReceiveAsync(HttpContext context)
    {
        using var body = new StreamReader(context.Request.Body, Encoding.Latin1, detectEncodingFromByteOrderMarks: false);
        string request = $"{context.Request.Path} {context.Request.Headers.Authorization} {await body.ReadToEndAsync()}";
        foreach (string text in _wanted.Keys.Where(request.Contains))
        {
            _wanted[text].TrySetResult(request);
        }

        context.Response.ContentType = context.Request.ContentType;
        if (context.Response.SupportsTrailers())
        {
            // An empty gRPC message.
            await context.Response.Body.WriteAsync(new byte[5]);
            context.Response.AppendTrailer("grpc-status", "0");
        }
    }
}
