using System.Data.Common;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;

namespace SimGraph.Tests.Regression.Shops;

/// <summary>Faulty and sound ways to sell one item of product 1.</summary>
internal static class ShopRoutes
{
    public static void AddTo(WebApplication app)
    {
        app.MapPost("/read-then-write", ReadThenWriteAsync);
        app.MapPost("/only-transaction", (ShopDb db) => InTransactionAsync(db, ReadThenWriteAsync));
        app.MapPost("/atomic", (ShopDb db) => InTransactionAsync(db, TwoWritesAsync));
        app.MapPost("/row-lock", (ShopDb db) => InTransactionAsync(db, LockThenWriteAsync));
        app.MapPost("/two-writes", TwoWritesAsync);
        app.MapPost("/swallows", SwallowsAsync);
        app.MapPost("/swallows-in-transaction", (ShopDb db) => InTransactionAsync(db, SwallowsAsync));
        app.MapPost("/check-then-subtract", async (ShopDb db) =>
            await db.Products.AnyAsync(one => one.Id == 1 && one.Stock > 0) ? Results.Ok(await AddAsync(db, -1)) : Results.Conflict());
        app.MapPost("/quota", async (ShopDb db) => await db.Sales.CountAsync() < 4 ? await RecordAsync(db) : Results.Conflict());
        app.MapPost("/restock", (ShopDb db) => AddAsync(db, 3));
        app.MapPost("/other-product", (ShopDb db) => AddAsync(db, 1, product: 2));
        app.MapPost("/no-call", () => Results.Ok());
        app.MapPost("/refused", () => Results.BadRequest());
    }

    public static async Task<IResult> ReadThenWriteAsync(ShopDb db)
    {
        ShopDb.Product product = await db.Products.SingleAsync(one => one.Id == 1);
        return product.Stock-- > 0 ? await RecordAsync(db) : Results.Conflict();
    }

    public static Task<int> AddAsync(ShopDb db, int count, int product = 1) =>
        db.Products.Where(one => one.Id == product).ExecuteUpdateAsync(set => set.SetProperty(one => one.Stock, one => one.Stock + count));

    public static async Task<IResult> RecordAsync(ShopDb db, long time = 0)
    {
        db.Sales.Add(new ShopDb.Sale { ProductId = 1, Time = time });
        await db.SaveChangesAsync();
        return Results.Ok();
    }

    private static async Task<IResult> InTransactionAsync(ShopDb db, Func<ShopDb, Task<IResult>> sell)
    {
        await using var transaction = await db.Database.BeginTransactionAsync();
        IResult result = await sell(db);
        await transaction.CommitAsync();
        return result;
    }

    private static async Task<IResult> LockThenWriteAsync(ShopDb db)
    {
        await AddAsync(db, 0);
        return await ReadThenWriteAsync(db);
    }

    private static async Task<IResult> TwoWritesAsync(ShopDb db)
    {
        await AddAsync(db, -1);
        return await RecordAsync(db);
    }

    private static async Task<IResult> SwallowsAsync(ShopDb db)
    {
        IResult result = await RecordAsync(db);
        try
        {
            await AddAsync(db, -1);
        }
        catch (Exception failure) when (failure is DbException || failure.InnerException is DbException)
        {
            // This is the bug.
        }

        return result;
    }
}
