using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Caching.Memory;

namespace Market;

/// <summary>Routes that are wrong only with another actor or in another order.</summary>
public static class Orders
{
    // Each copy backs off if it sees the other, so that neither wins. That takes two switches.
    public static void Bid(string table, bool isSound)
    {
        var key = Guid.NewGuid();
        Db.Run($"INSERT INTO {table} (key) VALUES ('{key}')");
        if (isSound ? $"{Db.Run($"SELECT key FROM {table} ORDER BY id")[0]}" != $"{key}" : Db.Number($"SELECT count(*) FROM {table}") > 1)
        {
            Db.Run($"DELETE FROM {table} WHERE key = '{key}'");
        }
    }

    public static void Map(RouteGroupBuilder routes, bool isSound)
    {
        routes.MapPost("/bid", () => Bid("bids", isSound));

        // The lock keeps the copies of one host apart, but not those of two.
        var gate = new Lock();
        routes.MapPost("/tender", () =>
        {
            lock (gate)
            {
                Bid("tenders", isSound);
            }
        });

        string? current = null;
        routes.MapGet("/profile", ([FromHeader] string user) =>
        {
            Volatile.Write(ref current, user);
            Db.Run("SELECT name FROM roles");
            return isSound ? user : Volatile.Read(ref current);
        });

        routes.MapGet("/greeting/{language}", (string language, [FromHeader] string user, IMemoryCache cache) =>
            cache.GetOrCreate(isSound ? $"{language} {user}" : user, _ => Db.Run($"SELECT '{language} {user}' FROM prices")));

        routes.MapPost("/placed/{key}", static (string key) => { Db.Run($"INSERT OR IGNORE INTO orders VALUES ('{key}', 'open')"); });
        routes.MapPost("/paid/{key}", (string key) =>
            Db.Run($"UPDATE orders SET state = 'paid' WHERE key = '{key}' RETURNING key") is [] && isSound
                ? Results.NotFound()
                : Results.Ok());

        // A host that starts takes the unfinished row of another host for an abandoned one.
        routes.MapPost("/upload", static () =>
        {
            Db.Run("INSERT OR IGNORE INTO orders VALUES ('upload', 'open')");
            Db.Run("UPDATE orders SET state = 'done'");
        });

        routes.MapPut("/refund", () => { Db.Run($"UPDATE refunds SET sum = {(isSound ? "30" : "sum + 30")}"); });
    }
}
