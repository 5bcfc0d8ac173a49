// The service books payments in PostgreSQL, and serves balances from Redis. Clients repeat a request that fails.

using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;
using StackExchange.Redis;
using Wallet;

var builder = WebApplication.CreateSlimBuilder(args);
await using var redis = await ConnectionMultiplexer.ConnectAsync(builder.Configuration.GetConnectionString("Cache")!);
builder.Services.AddSingleton<IConnectionMultiplexer>(redis).AddScoped<Ledger>().AddScoped<AccountCache>();
builder.Services.AddNpgsql<WalletContext>(
    builder.Configuration.GetConnectionString("Database"), npgsql => npgsql.EnableRetryOnFailure(6, TimeSpan.FromMilliseconds(500), null));

var app = builder.Build();
app.Use(async (context, next) =>
{
    try
    {
        await next(context);
    }
    catch (Exception exception) when (exception is RetryLimitExceededException or DbException or RedisException or TimeoutException)
    {
        app.Logger.LogWarning("The client must try again: {Reason}", exception.Message);
        context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
    }
});
app.MapPost("/payments", async (Payment payment, Ledger ledger, AccountCache cache) =>
{
    if (Bug.IsOn("stale-cache"))
    {
        // Until the commit, any reader can put the old balance back into the cache.
        await cache.RemoveAsync(payment.AccountId);
    }

    if (await ledger.BookAsync(payment) is not { } account)
    {
        return Results.Conflict();
    }

    if (!Bug.IsOn("stale-cache"))
    {
        // If this fails, the client repeats the payment, which updates the cache.
        await cache.StoreAsync(account);
    }

    return Results.Ok(account);
});
app.MapGet("/accounts/{id}", (int id, AccountCache cache) => cache.GetAsync(id));
app.MapGet("/books", async (WalletContext db) => new Books(await db.Accounts.ToArrayAsync(), await db.Payments.ToArrayAsync()));
await app.RunAsync();
