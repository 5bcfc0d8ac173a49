using Microsoft.EntityFrameworkCore;
using StackExchange.Redis;

namespace Store.Api;

/// <summary>Bug 3: a failure to clear the cache is ignored, so the old price stays. The repair reports the failure.</summary>
internal static class Prices
{
    public static async Task SetAsync(int id, int price, StoreDb db, IConnectionMultiplexer redis, Edition edition)
    {
        await db.Products.Where(product => product.Id == id).ExecuteUpdateAsync(set => set.SetProperty(product => product.Price, price));
        try
        {
            await redis.GetDatabase().KeyDeleteAsync(KeyOf(id));
        }
        catch (Exception) when (!edition.IsRepaired)
        {
            // The cache looks optional, but its entries stay for an hour.
        }
    }

    public static async Task<int> GetAsync(int id, StoreDb db, IConnectionMultiplexer redis)
    {
        IDatabase cache = redis.GetDatabase();
        if ((int?)await cache.StringGetAsync(KeyOf(id)) is { } cached)
        {
            return cached;
        }

        Product product = await db.Products.SingleAsync(product => product.Id == id);
        await cache.StringSetAsync(KeyOf(id), product.Price, TimeSpan.FromHours(1));
        return product.Price;
    }

    private static string KeyOf(int id) => $"price:{id}";
}
