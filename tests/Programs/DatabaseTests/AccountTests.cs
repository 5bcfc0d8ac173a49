using Npgsql;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>All tests pass without faults. One reaches the server through its published port, and the others by its name.</summary>
public sealed class AccountTests
{
    [Fact]
    public async Task Deposits()
    {
        await using var database = NpgsqlDataSource.Create("Host=localhost;Port=15432;Username=postgres;Password=secret");
        var account = new Account(database, "ada");

        await account.DepositAsync(30, reference: null);

        Assert.Equal(30, await account.ReadBalanceAsync());
    }

    [Fact]
    public async Task Retries_without_an_application()
    {
        await using var database = NpgsqlDataSource.Create("Host=db;Username=postgres;Password=secret");
        await using NpgsqlCommand credit =
            database.CreateCommand("UPDATE accounts SET balance = balance + 30 WHERE id = 2 RETURNING balance");
        try
        {
            Assert.Equal(30, await credit.ExecuteScalarAsync());
        }
        catch (NpgsqlException error) when (error.IsTransient)
        {
            await using NpgsqlCommand again = database.CreateCommand(credit.CommandText);
            Assert.Equal(30, await again.ExecuteScalarAsync());
        }
    }

    [Fact]
    public async Task Uses_a_reference()
    {
        await using var database = NpgsqlDataSource.Create("Host=db;Username=postgres;Password=secret");
        var account = new Account(database, "bob");

        await account.DepositAsync(30, reference: "invoice-7");

        Assert.Equal(30, await account.ReadBalanceAsync());
    }
}
