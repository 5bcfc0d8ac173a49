using Microsoft.Extensions.Caching.Memory;

namespace Market;

/// <summary>Routes that are wrong only after some time.</summary>
public static class Lifetimes
{
    public static void Map(RouteGroupBuilder routes, bool isSound)
    {
        routes.MapGet("/token", async (HttpClient client, IMemoryCache cache) =>
        {
            string? token = await cache.GetOrCreateAsync("token", async entry =>
            {
                entry.AbsoluteExpirationRelativeToNow = TimeSpan.FromMinutes(isSound ? 55 : 3600);
                using var form = new FormUrlEncodedContent([new("grant_type", "client_credentials")]);
                using HttpResponseMessage answer = await client.PostAsync("http://partner/token", form);
                return (await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<Grant>())!.Access_token;
            });
            client.DefaultRequestHeaders.Authorization = new("Bearer", token);
            await client.GetStringAsync("http://partner/rates");
        });

        routes.MapPost("/lease", static async (HttpClient client) =>
        {
            string until = $"'{DateTime.UtcNow.AddSeconds(5):s}'", hasExpired = $"until < '{DateTime.UtcNow:s}'";
            string take = $"INSERT INTO leases VALUES (1, {until}) ON CONFLICT DO UPDATE SET until = {until} WHERE {hasExpired}";
            if (Db.Run($"{take} RETURNING id") is [])
            {
                return Results.Conflict();
            }

            try
            {
                long amount = Db.Number("SELECT sum FROM fees") + await client.GetFromJsonAsync<int>("http://partner/rates");
                Db.Run($"UPDATE fees SET sum = {amount}");
                return Results.Ok();
            }
            finally
            {
                Db.Run("DELETE FROM leases");
            }
        });

        routes.MapPost("/quote", static (IMemoryCache cache) => cache.GetOrCreate("price", static entry =>
        {
            entry.SlidingExpiration = TimeSpan.FromMinutes(50);
            return Db.Number("SELECT amount FROM prices");
        }));
        routes.MapPost("/price", static (IMemoryCache cache) =>
        {
            cache.Remove("price");
            Db.Run("UPDATE prices SET amount = 12");
        });
    }

    private sealed record Grant(string Access_token);
}
