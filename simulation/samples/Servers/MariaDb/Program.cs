// "sell" stores tickets and takes a seat for each. "audit" then counts the seats.
// The bug: each statement commits by itself, so a retry finds the ticket and never takes the seat. The repair: one transaction.

using MySqlConnector;

const int Seats = 100, Tickets = 10;
bool isRepaired = Environment.GetEnvironmentVariable("REPAIRED") == "true";
await using var database = new MySqlDataSource("Server=db;User=app;Password=secret;Database=theater;SSL Mode=None");
if (args is ["audit"])
{
    await using var query = database.CreateCommand("SELECT free FROM seats");
    int taken = Seats - Convert.ToInt32(await query.ExecuteScalarAsync());
    Console.WriteLine(taken == Tickets ? "All are seated." : throw new InvalidDataException($"{Tickets} tickets have {taken} seats"));
    return;
}

for (int ticket = 1; ticket <= Tickets;)
{
    try
    {
        await SellAsync(ticket);
        ticket++;
    }
    catch (Exception error) when (error is MySqlException or IOException or System.Net.Sockets.SocketException)
    {
        await Task.Delay(500);
    }
}

async Task SellAsync(int ticket)
{
    await using MySqlConnection connection = await database.OpenConnectionAsync();
    await using MySqlTransaction? transaction = isRepaired ? await connection.BeginTransactionAsync() : null;
    await using var insert = new MySqlCommand("INSERT IGNORE INTO tickets VALUES (@id)", connection, transaction);
    insert.Parameters.AddWithValue("id", ticket);
    if (await insert.ExecuteNonQueryAsync() == 1)
    {
        await using var update = new MySqlCommand("UPDATE seats SET free = free - 1", connection, transaction);
        await update.ExecuteNonQueryAsync();
    }

    if (transaction is not null)
    {
        await transaction.CommitAsync();
    }
}
