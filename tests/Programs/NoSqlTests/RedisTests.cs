using System.Text.Json;
using Microsoft.AspNetCore.Session;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.Caching.StackExchangeRedis;
using Microsoft.Extensions.Logging.Abstractions;
using StackExchange.Redis;
using static NoSql.Tests.OneRoute;

namespace NoSql.Tests;

/// <summary>The routes with findings are listed in redis.txt. All others are sound.</summary>
public sealed class RedisTests : IDisposable
{
    private const string Sell = "UPDATE items SET stock = stock - 1 RETURNING stock";

    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private readonly IDatabase _redis = ConnectionMultiplexer.Connect(RedisAddress).GetDatabase();

    public RedisTests()
    {
        _redis.StringSet([new("seats:1", 100), new("account:1", 100), new("account:2", 100)]);
        Sql("CREATE TABLE IF NOT EXISTS items (id int PRIMARY KEY, stock int); REPLACE INTO items VALUES (1, 50)");
    }

    public void Dispose() => _redis.Multiplexer.Dispose();

    [Fact]
    public Task GetThenSet() => SendAsync(async () =>
    {
        int seats = (int)await _redis.StringGetAsync("seats:1");
        await _redis.StringSetAsync("seats:1", seats - 1);
    });

    [Fact]
    public Task Transfer() => SendAsync(async () =>
    {
        await _redis.StringDecrementAsync("account:1", 30);
        await _redis.StringIncrementAsync("account:2", 30);
    });

    [Fact]
    public Task CheckThenPush() => SendAsync(async () =>
    {
        if (await _redis.ListLengthAsync("guests") == 0)
        {
            await _redis.ListRightPushAsync("guests", """{"name":"Ada","password":"hunter2"}""");
        }
    });

    [Fact]
    public Task Cart() => SendAsync(async (IDistributedCache cache) =>
    {
        string[] items = JsonSerializer.Deserialize<string[]>(await cache.GetStringAsync("cart:7") ?? "[]")!;
        Sql("SELECT stock FROM items");
        var month = new DistributedCacheEntryOptions { AbsoluteExpirationRelativeToNow = TimeSpan.FromDays(30) };
        await cache.SetStringAsync("cart:7", JsonSerializer.Serialize(items.Append("tea")), month);
    });

    [Fact]
    public async Task OnlySession()
    {
        using var cache = new RedisCache(new RedisCacheOptions { Configuration = RedisAddress });
        await CountInSessionAsync(cache);
        await SendAsync(CountInSessionAsync);
    }

    [Fact]
    public Task SessionBesideData() => SendAsync(async (IDistributedCache cache) =>
    {
        await CountInSessionAsync(cache);
        Sql(Sell);
    });

    [Fact]
    public Task AtomicTransfer() => SendAsync(async () =>
    {
        ITransaction transaction = _redis.CreateTransaction();
        await Task.WhenAll(
            transaction.StringDecrementAsync("funds:1", 30), transaction.StringIncrementAsync("funds:2", 30), transaction.ExecuteAsync());
    });

    [Fact]
    public Task Locked() => SendAsync(async () =>
    {
        if (!await _redis.LockTakeAsync("points:1:lock", Guid.NewGuid().ToString(), TimeSpan.FromSeconds(30)))
        {
            return Results.StatusCode(StatusCodes.Status503ServiceUnavailable);
        }

        await _redis.StringSetAsync("points:1", (int)await _redis.StringGetAsync("points:1") + 5);
        await _redis.KeyDeleteAsync("points:1:lock");
        return Results.Ok();
    });

    [Fact]
    public Task Numbered() => SendAsync(async () =>
    {
        long id = await _redis.StringIncrementAsync("last-order");
        await _redis.HashSetAsync($"order:{id}", [new("id", id), new("quantity", 1)]);
    });

    [Fact]
    public Task GeneratedName() => SendAsync(async () => await _redis.StringSetAsync($"note:{Guid.NewGuid()}", $"{DateTime.UtcNow:O}"));

    [Fact]
    public Task RateLimit() => SendAsync(async () =>
    {
        if (await _redis.StringIncrementAsync("rate:10.0.0.1") == 1)
        {
            await _redis.KeyExpireAsync("rate:10.0.0.1", Hour);
        }

        Sql(Sell);
    });

    [Fact]
    public Task WriteThrough() => SendAsync(async () =>
    {
        await _redis.StringGetAsync("copy:1");
        await IgnoreFailureAsync(_redis.StringSetAsync("copy:1", Sql(Sell)));
        await IgnoreFailureAsync(_redis.StringIncrementAsync("version"));
    });

    [Fact]
    public async Task Invalidation()
    {
        await _redis.StringSetAsync("item:1", 50, Hour);
        await SendAsync(async () =>
        {
            Sql(Sell);
            await _redis.KeyDeleteAsync("item:1");
        });
    }

    [Fact]
    public Task FillByGet() => SendAsync(() => LoadAsync("get:1", expiry: null), "GET");

    [Fact]
    public Task FillByPost() => SendAsync(() => LoadAsync("post:1", Hour));

    [Fact]
    public Task Hybrid() => SendAsync(async (HybridCache cache) =>
    {
        await cache.GetOrCreateAsync("hybrid:1", _ => ValueTask.FromResult(Sql("SELECT id FROM items")), tags: ["items"]);
        Sql(Sell);
        await cache.RemoveByTagAsync("items");
    });

    private static async Task CountInSessionAsync(IDistributedCache cache)
    {
        var session = new DistributedSession(cache, $"{Guid.Empty}", Hour, Hour, () => true, NullLoggerFactory.Instance, false);
        await session.LoadAsync();
        session.SetInt32("clicks", (session.GetInt32("clicks") ?? 0) + 1);
        await session.CommitAsync();
    }

    private async Task<string?> LoadAsync(string key, TimeSpan? expiry)
    {
        string? value = await _redis.StringGetAsync(key);
        if (value is null)
        {
            value = Sql("SELECT id FROM items");
            await IgnoreFailureAsync(_redis.StringSetAsync(key, value, expiry));
        }

        return value;
    }
}
