using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;

namespace SimGraph.HostedServices;

/// <summary>A server without logging whose handlers fail. /page has the developer page, and /handled an exception handler.</summary>
internal static class WebServer
{
    /// <summary>With URLs, calls them itself and then ends.</summary>
    public static async Task RunAsync(string mode, string[] urls)
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls("http://0.0.0.0:80");
        if (mode == "full")
        {
            builder.Services.AddSignalR();
        }

        await using WebApplication app = builder.Build();
        if (mode == "full")
        {
            app.Map("/page", static branch => branch.UseDeveloperExceptionPage().Run(HandleAsync));
            app.Map("/handled", static branch =>
                branch.UseExceptionHandler(new ExceptionHandlerOptions { ExceptionHandler = AnswerErrorAsync }).Run(HandleAsync));
            app.Map("/signalr", static branch => branch.UseRouting().UseEndpoints(static routes => routes.MapHub<FailingHub>("/hub")));
        }

        app.Run(HandleAsync);
        await (urls.Length == 0 ? app.RunAsync() : app.StartAsync());
        await Client.CallAsync(urls);
    }

    private static Task HandleAsync(HttpContext context) => context.Request.Path.Value switch
    {
        "/null" => Task.FromResult(context.Items["missing"]!.GetHashCode()),
        "/format" => throw new FormatException(),
        "/invalid" => throw new ArgumentException("the client's mistake"),
        "/io" => FailLaterAsync(new IOException()),
        "/null-inside" => FailLaterAsync(new IOException("wrapped", Activator.CreateInstance<NullReferenceException>())),
        "/forward" => ForwardAsync(),
        "/abandoned" => Task.Delay(Timeout.Infinite, context.RequestAborted),
        "/stream" => StreamAsync(context.Response),
        _ => Task.CompletedTask,
    };

    private static Task AnswerErrorAsync(HttpContext context)
    {
        context.Response.StatusCode = context.Features.Get<IExceptionHandlerFeature>()!.Error is ArgumentException ? 400 : 500;
        return Task.CompletedTask;
    }

    private static async Task FailLaterAsync(Exception exception)
    {
        await Task.Delay(10);
        throw exception;
    }

    private static async Task ForwardAsync()
    {
        using var client = new HttpClient();
        try
        {
            await client.GetStringAsync(new Uri("http://other/"));
        }
        catch (HttpRequestException exception)
        {
            throw new InvalidOperationException("the other service is down", exception);
        }
    }

    private static async Task StreamAsync(HttpResponse response)
    {
        await response.WriteAsync("the first part");
        await new TaskCompletionSource().Task;
    }
}
