namespace Market;

public sealed record Guest(string Email);

/// <summary>Routes that are wrong only with other data than their tests have.</summary>
public static class Limits
{
    public static void Map(RouteGroupBuilder routes, bool isSound)
    {
        // Only guests with new addresses reach the last seat.
        routes.MapPost("/seat", (Guest guest) =>
        {
            const string HasRoom = "(SELECT count(*) FROM guests) < 5";
            string insert = $"INSERT OR IGNORE INTO guests SELECT '{guest.Email}' WHERE {(isSound ? HasRoom : "true")} RETURNING email";
            return Db.Number("SELECT count(*) FROM guests") < 5 && Db.Run(insert) is [_] ? Results.Ok() : Results.Conflict();
        });

        // The balance is too high to be used up by requests.
        routes.MapPost("/withdrawal", () =>
        {
            string debit = $"UPDATE accounts SET balance = balance - 10 WHERE {(isSound ? "balance >= 10" : "true")} RETURNING id";
            return Db.Number("SELECT balance FROM accounts") >= 10 && Db.Run(debit) is [_] ? Results.Ok() : Results.Conflict();
        });

        routes.MapPost("/file", static () => { Db.Run("INSERT INTO files (name) VALUES ('draft')"); });
        routes.MapPost("/purge", () =>
        {
            int offset = 0;
            while (Db.Run($"DELETE FROM files WHERE id IN (SELECT id FROM files LIMIT 10 OFFSET {offset}) RETURNING id").Count == 10)
            {
                offset += isSound ? 0 : 10;
            }
        });
    }
}
