using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Regression;

namespace SimGraph.Tests.Regression.Shops;

/// <summary>A running application with the <see cref="ShopRoutes"/>.</summary>
internal sealed class Shop(WebApplication app) : IAsyncDisposable
{
    public static TrialOptions Disposable => new() { DisposableDatabase = true, Output = static _ => { } };

    public TestServer Server => app.GetTestServer();

    [ModuleInitializer]
    public static void Attach() => Trials.Attach();

    /// <param name="database">Selects an empty database.</param>
    /// <param name="custom">The handler of <c>POST /custom</c>.</param>
    /// <param name="services">Adds further services.</param>
    /// <param name="contentRoot">Null for the output folder.</param>
    public static async Task<Shop> StartAsync(
        Action<DbContextOptionsBuilder> database, Delegate? custom = null, Action<IServiceCollection>? services = null,
        string? contentRoot = null)
    {
        WebApplicationBuilder builder =
            WebApplication.CreateEmptyBuilder(new() { ContentRootPath = contentRoot ?? AppContext.BaseDirectory });
        builder.WebHost.UseTestServer();
        builder.Services.AddRoutingCore().AddDbContext<ShopDb>(database);
        services?.Invoke(builder.Services);
        WebApplication app = builder.Build();
        ShopRoutes.AddTo(app);
        app.MapPost("/custom", custom ?? (static () => { }));
        var shop = new Shop(app);
        await shop.UseAsync(static db => db.Database.EnsureCreatedAsync());
        await app.StartAsync();
        return shop;
    }

    public async Task<T> UseAsync<T>(Func<ShopDb, Task<T>> use)
    {
        await using AsyncServiceScope scope = app.Services.CreateAsyncScope();
        return await use(scope.ServiceProvider.GetRequiredService<ShopDb>());
    }

    public Task<(int Stock, int Sales)> ReadAsync(int product = 1) =>
        UseAsync(async db => ((await db.Products.SingleAsync(one => one.Id == product)).Stock, await db.Sales.CountAsync()));

    public async Task PostAsync(params string[] paths)
    {
        using HttpClient client = app.GetTestClient();
        client.Timeout = Timeout.InfiniteTimeSpan;
        foreach (string path in paths)
        {
            (await client.PostAsync(path, content: null)).Dispose();
        }
    }

    public Task<string> TryAsync(string path, TrialOptions? options = null) =>
        Trials.RunAsync($"POST {path}", () => PostAsync(path), options ?? Disposable);

    public async ValueTask DisposeAsync()
    {
        await app.StopAsync();
        await app.DisposeAsync();
    }
}
