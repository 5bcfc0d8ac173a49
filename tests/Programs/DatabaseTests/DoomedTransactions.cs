using System.Data.Common;
using System.Transactions;
using MySqlConnector;
using Npgsql;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>Routes that continue after a conflict. Their servers refuse that, so nothing is committed.</summary>
public sealed class DoomedTransactions
{
    private const string MariaDb = "Server=db;User=root;Password=secret;Database=ledger;SslMode=None";
    private const string Schema =
        "CREATE TABLE stock (id int PRIMARY KEY, n int); CREATE TABLE sales (id int); INSERT INTO stock VALUES (1, 9)";

    private const string Update = "UPDATE stock SET n = n - 1 WHERE id = 1", Insert = "INSERT INTO sales VALUES (1)";

    [Fact]
    public Task Xa_write() => UseScopeAsync(Insert);

    [Fact]
    public Task Xa_commit() => UseScopeAsync("DO 1");

    [Fact]
    public async Task Savepoint()
    {
        await SqlRoute.ExecuteAsync(SqlRoute.Postgres, Schema);
        await SqlRoute.PostAsync(static async () =>
        {
            await using var connection = new NpgsqlConnection(SqlRoute.Postgres);
            await connection.OpenAsync();
            await using NpgsqlTransaction transaction = await connection.BeginTransactionAsync(System.Data.IsolationLevel.RepeatableRead);
            await transaction.SaveAsync("attempt");
            if (!await TryAsync(connection, Update))
            {
                await transaction.RollbackAsync("attempt");
                await SqlRoute.RunAsync(connection, Update);
            }

            await transaction.CommitAsync();
        });
    }

    private static async Task UseScopeAsync(string next)
    {
        await SqlRoute.ExecuteAsync(MariaDb, Schema);
        await SqlRoute.PostAsync(async () =>
        {
            using var scope = new TransactionScope(TransactionScopeAsyncFlowOption.Enabled);
            await using (var connection = new MySqlConnection(MariaDb))
            {
                await connection.OpenAsync();
                await TryAsync(connection, Update);
                await SqlRoute.RunAsync(connection, next);
            }

            scope.Complete();
        });
    }

    private static async Task<bool> TryAsync(DbConnection connection, string sql)
    {
        try
        {
            await SqlRoute.RunAsync(connection, sql);
            return true;
        }
        catch (DbException)
        {
            return false;
        }
    }
}
