using Microsoft.EntityFrameworkCore;
using SimGraph.Regression;
using SimGraph.Tests.Regression.Databases;
using SimGraph.Tests.Regression.Shops;
using Xunit;

namespace SimGraph.Tests.Regression;

/// <summary>Transactions and locks end as they would in production, and never keep the rows from being restored.</summary>
public sealed class LockTests(DatabaseServers servers)
{
    [Fact]
    public async Task A_transaction_ends_with_the_scope_of_its_request_even_after_an_exception()
    {
        await using Shop shop = await StartAsync(async (ShopDb db) =>
        {
            Exception? failure = await Record.ExceptionAsync(() => ShopRoutes.AddAsync(db, 1));
            await db.Database.BeginTransactionAsync();
            return failure is null ? "added" : throw failure;
        });

        Assert.DoesNotContain("Not checked", await shop.TryAsync("/custom"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_rows_are_restored_after_a_copy_has_leaked_a_transaction()
    {
        int requests = 0;
        await using Shop shop = await StartAsync(async (DbContextOptions<ShopDb> options) =>
        {
            var db = new ShopDb(options);
            await ShopRoutes.AddAsync(db, ++requests);
            if (requests > 1)
            {
                await db.Database.BeginTransactionAsync();
            }
        });

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));

        Assert.Contains("open transaction", failure.Message, StringComparison.Ordinal);
        Assert.Equal((5, 0), await shop.ReadAsync());
    }

    [Theory]
    [InlineData(Provider.PostgreSql, "select pg_advisory_lock(1)", "select pg_try_advisory_lock(1)::int")]
    [InlineData(Provider.MariaDb, "select get_lock(database(), 0)", "select get_lock(database(), 0)")]
    public void A_broken_connection_loses_its_locks(Provider provider, string acquire, string tryAcquire)
    {
        using var broken = new TestDatabase(servers.NewDatabase(provider));
        using TestDatabase other = broken.Connect();
        broken.Run($"create table item (id int primary key); insert into item values (1); {acquire}");
        using var transaction = broken.Connection.BeginTransaction();
        broken.Database.UseTransaction(transaction);
        broken.Database.ExecuteSqlRaw("delete from item");

        broken.Dialect.ReleaseLocks(broken.Connection, transaction, losesSession: true);

        Assert.Equal(["1", "1"], other.Run($"select id from item for update nowait; {tryAcquire}"));
    }

    private Task<Shop> StartAsync(Delegate custom) => Shop.StartAsync(servers.NewDatabase(Provider.SqliteInMemory), custom);
}
