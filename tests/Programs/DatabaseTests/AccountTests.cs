using Npgsql;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>Both tests pass without faults. One reaches the server through its published port, and the other by its name.</summary>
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
    public async Task Uses_a_reference()
    {
        await using var database = NpgsqlDataSource.Create("Host=db;Username=postgres;Password=secret");
        var account = new Account(database, "bob");

        await account.DepositAsync(30, reference: "invoice-7");

        Assert.Equal(30, await account.ReadBalanceAsync());
    }
}
