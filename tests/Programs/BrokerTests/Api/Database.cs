using MySqlConnector;

namespace Bank.Api;

internal sealed class Database(MySqlDataSource source)
{
    // The further columns, the table without a key and the trigger make the rows hard to restore.
    private const string Schema = """
        CREATE TABLE accounts (id int PRIMARY KEY, balance int, owner text, photo blob, rate float, open bit, opened timestamp(6),
          tags json, doubled int AS (2 * balance));
        CREATE TABLE account_log (owner text, photo blob, rate float, tags json);
        CREATE TRIGGER opening AFTER INSERT ON accounts FOR EACH ROW
          INSERT INTO account_log VALUES (NEW.owner, NEW.photo, NEW.rate, NEW.tags);
        INSERT INTO accounts (id, balance, owner, photo, rate, open, opened, tags)
          VALUES (1, 100, 'O''Néil\\', X'00FF27', 1.2345678, 1, now(6), '{"a": 1}'), (2, 0, NULL, '', NULL, 0, now(), NULL);
        CREATE TABLE deposits (id varchar(40) PRIMARY KEY);
        CREATE TABLE outbox (id varchar(40) PRIMARY KEY);
        CREATE TABLE inbox (id varchar(40) PRIMARY KEY);
        """;

    public async Task CreateAsync()
    {
        if (await ExecuteAsync(null, "SHOW TABLES LIKE 'accounts'") is not null)
        {
            return;
        }

        await using var command = source.CreateCommand(Schema);
        await command.ExecuteNonQueryAsync();
    }

    public async Task<object?> ExecuteAsync(object? value, string sql)
    {
        await using MySqlConnection connection = await source.OpenConnectionAsync();
        await using var command = new MySqlCommand(sql, connection) { Parameters = { new("value", value) } };
        await command.PrepareAsync();
        return await command.ExecuteScalarAsync();
    }

    /// <summary>Commits nothing unless each statement changes a row.</summary>
    public async Task CommitAsync(object value, params string[] statements)
    {
        await using MySqlConnection connection = await source.OpenConnectionAsync();
        await using MySqlTransaction transaction = await connection.BeginTransactionAsync();
        foreach (string sql in statements)
        {
            await using var command = new MySqlCommand(sql, connection, transaction) { Parameters = { new("value", value) } };
            if (await command.ExecuteNonQueryAsync() == 0)
            {
                return;
            }
        }

        await transaction.CommitAsync();
    }
}
