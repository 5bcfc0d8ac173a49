using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using SimGraph.Regression;
using SimGraph.Tests.Regression.Databases;
using SimGraph.Tests.Regression.Shops;
using Xunit;

namespace SimGraph.Tests.Regression.Ownership;

/// <summary>All tables that a request reaches are compared and restored. The others are no obstacle.</summary>
public sealed class ReachTests(DatabaseServers servers)
{
    private const string Large = """
        create table digit (n int); insert into digit values (0), (1), (2), (3), (4), (5), (6), (7);
        create table postcodes as select a.n from digit a, digit b, digit c, digit d, digit e where e.n < 5;
        """;

    [Theory]
    [InlineData(Provider.SqliteFile, "update shown set n = {0}", """
        create view shown as select * from legacy;
        create trigger t instead of update on shown begin update legacy set n = new.n; end
        """)]
    [InlineData(Provider.PostgreSql, "update shown set n = {0}", "create view shown as select * from legacy")]
    [InlineData(Provider.MariaDb, "update shown set n = {0}", "create view shown as select * from legacy")]
    [InlineData(Provider.PostgreSql, "call store({0})", "create procedure store(v int) language sql as 'update legacy set n = v'")]
    [InlineData(Provider.PostgreSql, "select store({0})",
        "create function store(v int) returns void language sql as 'update legacy set n = v'")]
    [InlineData(Provider.MariaDb, "call store({0})", "create procedure store(v int) update legacy set n = v")]
    public async Task A_lost_update_behind_a_view_or_a_routine_is_found(Provider provider, string write, string schema)
    {
        Action<DbContextOptionsBuilder> database = servers.NewDatabase(provider);
        using var other = new TestDatabase(database);
        await using Shop shop = await Shop.StartAsync(database, async (ShopDb db) =>
            await db.Database.ExecuteSqlRawAsync(write, (await db.Database.SqlQueryRaw<int>("select n from legacy").ToListAsync())[0] - 1));
        other.Run($"create table legacy (id int primary key, n int); insert into legacy values (1, 9); {schema}");

        Assert.Equal(["lost-update"], (await Assert.ThrowsAsync<FindingException>(() => shop.TryAsync("/custom"))).Rules);
        Assert.Equal(["9"], other.Run("select n from legacy"));
    }

    [Theory]
    [MemberData(nameof(TestDatabase.Providers), MemberType = typeof(TestDatabase))]
    public async Task The_rows_of_a_cascade_are_restored(Provider provider)
    {
        (Shop started, TestDatabase other) = await StartAsync(provider, "delete from shelf where id = 1", """
            create table shelf (id int primary key); insert into shelf values (1), (2);
            create table book (id int primary key, shelf int, foreign key (shelf) references shelf (id) on delete cascade);
            insert into book values (1, 1), (2, 1), (3, 2)
            """);
        await using (started)
        await using (other)
        {
            Assert.Contains("trials of POST /custom", await started.TryAsync("/custom"), StringComparison.Ordinal);
            Assert.Equal(["1", "2", "3"], other.Run("select id from book"));
        }
    }

    [Theory]
    [InlineData(Provider.SqliteFile, Large, "more than 20000 rows")]
    [InlineData(Provider.PostgreSql, Large, "more than 20000 rows")]
    [InlineData(Provider.MariaDb, """
        create table postcodes as select 1 n; create trigger t before insert on postcodes for each row set new.n = 0
        """, "cannot suspend its triggers")]
    public async Task A_table_that_cannot_be_restored_matters_only_to_a_request_that_writes_it(Provider provider, string schema, string why)
    {
        (Shop shop, TestDatabase other) = await StartAsync(provider, "update postcodes set n = n + 10 where n > 0", schema);
        await using (shop)
        await using (other)
        {
            await shop.TryAsync("/restock");
            var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));

            Assert.Contains(why, failure.Message, StringComparison.Ordinal);
            Assert.Empty(other.Run("select n from postcodes where n > 20"));
        }
    }

    [Theory]
    [InlineData("delete from {0}.codes limit 1", "select 1")]
    [InlineData("update Products p, `{0}`.codes c set p.Stock = 0, c.n = null where c.n = (select min(n) from {0}.codes)", "select 1")]
    [InlineData("call take()", "create procedure take() delete from {0}.codes limit 1")]
    public async Task A_statement_that_reaches_another_database_of_MariaDb_is_not_repeated(string write, string schema)
    {
        using var developer = new TestDatabase(servers.NewDatabase(Provider.MariaDb));
        developer.Run("create table codes (n int); insert into codes values (1), (2), (3)");
        string name = developer.Connection.Database;
        (Shop shop, TestDatabase other) =
            await StartAsync(Provider.MariaDb, string.Format(null, write, name), string.Format(null, schema, name));
        await using (shop)
        await using (other)
        {
            var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));

            Assert.Contains("another database", failure.Message, StringComparison.Ordinal);
            Assert.Equal(["2"], developer.Run("select count(n) from codes"));
        }
    }

    [Theory]
    [InlineData("select 1")]
    [InlineData("update Products set Stock = Stock")]
    public async Task A_request_that_changes_no_row_is_inconclusive(string statement)
    {
        await using Shop shop =
            await Shop.StartAsync(servers.NewDatabase(Provider.SqliteInMemory), (ShopDb db) => db.Database.ExecuteSqlRawAsync(statement));

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));

        Assert.Contains("No change was compared", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_request_whose_copies_change_no_row_is_inconclusive()
    {
        int requests = 0;
        await using Shop shop = await Shop.StartAsync(
            servers.NewDatabase(Provider.SqliteInMemory), async (ShopDb db) => await ShopRoutes.AddAsync(db, ++requests == 1 ? 1 : 0));

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));

        Assert.Contains("writes nothing", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Provider.PostgreSql, "with s as (insert into shelf values (3) returning id) insert into book select 4, id from s")]
    [InlineData(Provider.PostgreSql, "insert into book values (3, 1), (4, 1) on conflict (id) do update set shelf = 1")]
    [InlineData(Provider.MariaDb, "insert into book values (3, 1), (4, 1) on duplicate key update shelf = 1")]
    [InlineData(Provider.SqliteFile, "insert or replace into book values (3, 1), (4, 1)")]
    [InlineData(Provider.SqliteFile, "delete from shelf where id = 1")]
    [InlineData(Provider.SqliteFile, "update shelf set id = 3 where id = 1")]
    public async Task A_statement_may_change_more_rows_than_it_reports(Provider provider, string statement)
    {
        (Shop shop, TestDatabase other) = await StartAsync(provider, statement, """
            create table shelf (id int primary key); insert into shelf values (1), (2);
            create table book (id int primary key, shelf int,
              foreign key (shelf) references shelf (id) on delete set null on update cascade);
            insert into book values (1, 1), (2, 1), (3, null)
            """);
        await using (shop)
        await using (other)
        {
            Assert.Contains("trials of POST /custom", await shop.TryAsync("/custom"), StringComparison.Ordinal);
            Assert.Equal(["1|1", "2|1", "3|null"], other.Run("select * from book"));
        }
    }

    [Fact]
    public async Task Reading_the_rows_does_not_abort_an_open_query_of_the_request()
    {
        await using Shop shop = await Shop.StartAsync(servers.NewDatabase(Provider.SqliteInMemory), async (ShopDb db) =>
        {
            IQueryable<int> unsold = db.Products.Where(one => !db.Sales.Any(sale => sale.ProductId == one.Id)).Select(one => one.Id);
            await foreach (int product in unsold.AsAsyncEnumerable())
            {
                await ShopRoutes.AddAsync(db, 1, product);
            }
        });

        Assert.Contains("trials of POST /custom", await shop.TryAsync("/custom"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_row_version_of_the_client_is_named_as_the_obstacle()
    {
        string version = "";
        Action<DbContextOptionsBuilder> database = servers.NewDatabase(Provider.PostgreSql);
        using var other = new TestDatabase(database);
        await using Shop shop = await Shop.StartAsync(database, async (ShopDb db) =>
            await db.Database.ExecuteSqlAsync($"""update "Products" set "Stock" = 0 where "Id" = 1 and xmin::text = {version}""") == 1
                ? Results.Ok()
                : Results.Conflict());
        version = other.Run("""select xmin::text from "Products" where "Id" = 1""")[0];

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));

        Assert.Contains("the row version xmin", failure.Message, StringComparison.Ordinal);
    }

    private async Task<(Shop Shop, TestDatabase Other)> StartAsync(Provider provider, string statement, string schema)
    {
        Action<DbContextOptionsBuilder> database = servers.NewDatabase(provider);
        Shop shop = await Shop.StartAsync(database, async (ShopDb db) => { await db.Database.ExecuteSqlRawAsync(statement); });
        var other = new TestDatabase(database);
        other.Run(schema);
        return (shop, other);
    }
}
