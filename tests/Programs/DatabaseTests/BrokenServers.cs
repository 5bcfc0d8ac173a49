using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>Tests that always fail. Except for the last, their servers answer 500.</summary>
public sealed class BrokenServers
{
    [Fact]
    public Task Developer_page() => GetAsync("/price", static app => app.UseDeveloperExceptionPage());

    [Fact]
    public Task Exception_handler() => GetAsync("/price", static app =>
        app.UseExceptionHandler(static errors => errors.Run(static context => context.Response.WriteAsync("sorry"))));

    [Fact]
    public Task Own_middleware() => GetAsync("/price", static app => app.Use(CatchAsync));

    [Fact]
    public Task Unknown_route() => GetAsync("/absent", static app => app.Use(CatchAsync));

    private static async Task CatchAsync(HttpContext context, RequestDelegate next)
    {
        try
        {
            await next(context);
        }
        catch (InvalidOperationException)
        {
            context.Response.StatusCode = StatusCodes.Status500InternalServerError;
        }
    }

    private static Task ReadPrice(HttpContext context) => throw new InvalidOperationException("No list at Host=a;Password=hunter2;Port=1");

    private static async Task GetAsync(string path, Action<WebApplication> handleErrors)
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseTestServer();
        builder.Services.AddRouting();
        await using WebApplication app = builder.Build();
        handleErrors(app);
        app.MapGet("/price", ReadPrice);
        await app.StartAsync();
        using HttpClient client = app.GetTestClient();

        using HttpResponseMessage response = await client.GetAsync(new Uri(path, UriKind.Relative));

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }
}
