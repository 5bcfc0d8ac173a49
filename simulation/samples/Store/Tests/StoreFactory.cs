using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.Logging;
using Testcontainers.PostgreSql;
using Testcontainers.Redis;
using Xunit;

namespace Store.Tests;

/// <summary>Starts the store with PostgreSQL, Redis and a payment provider that accepts every charge.</summary>
public sealed class StoreFactory : WebApplicationFactory<Program>, IAsyncLifetime
{
    private const string ComposeDb = "Host=localhost:15432;Database=store;Username=postgres;Password=store";
    private const string ComposeCache = "localhost:16379";

    private readonly WebApplication _payments = WebApplication.CreateSlimBuilder().Build();
    private PostgreSqlContainer? _db;
    private RedisContainer? _cache;

    public async Task InitializeAsync()
    {
        if (Environment.GetEnvironmentVariable("USE_COMPOSE") is null)
        {
            _db = new PostgreSqlBuilder("postgres:15-alpine").Build();
            _cache = new RedisBuilder("redis:7").Build();
            await Task.WhenAll(_db.StartAsync(), _cache.StartAsync());
        }

        _payments.Urls.Add("http://127.0.0.1:0");
        _payments.MapPost("/charges", () => "paid");
        await _payments.StartAsync();
        StartServer();
    }

    async Task IAsyncLifetime.DisposeAsync()
    {
        await DisposeAsync();
        await _payments.DisposeAsync();
        await (_db?.DisposeAsync() ?? ValueTask.CompletedTask);
        await (_cache?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder) => builder
        .UseSetting("Db", _db?.GetConnectionString() ?? ComposeDb)
        .UseSetting("Cache", _cache?.GetConnectionString() ?? ComposeCache)
        .UseSetting("Payments", _payments.Urls.Single())
        .ConfigureLogging(logging => logging.ClearProviders());
}
