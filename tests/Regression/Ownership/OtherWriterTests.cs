using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using SimGraph.Regression;
using SimGraph.Tests.Regression.Databases;
using SimGraph.Tests.Regression.Shops;
using Xunit;

namespace SimGraph.Tests.Regression.Ownership;

/// <summary>The rows of a client that the package cannot hold are never restored or deleted.</summary>
public sealed class OtherWriterTests(DatabaseServers servers)
{
    private const string Unobserved = "without an observed write";

    public static IEnumerable<TheoryDataRow<Provider>> Providers => ConcurrencyTests.SharedDatabases();

    // The write happens just before a commit of the request, where only the number and the kind of the changed rows can reveal it.
    [Theory]
    [MemberData(nameof(Providers))]
    public async Task A_write_during_the_request_or_a_trial_is_kept_in_any_table(Provider provider)
    {
        (string Write, string Read)[] writes =
        [
            ("insert into diary values (0)", "select count(*) from diary"),
            ("""insert into "Sales" ("ProductId", "Time") values (2, 0)""", """select count(*) from "Sales" where "ProductId" = 2"""),
            ("""update "Products" set "Stock" = "Stock" + 1 where "Id" = 2""", """select "Stock" from "Products" where "Id" = 2"""),
            ("delete from codes where n = (select min(n) from (select n from codes) c)", "select 9 - count(*) from codes"),
        ];
        Action<DbContextOptionsBuilder> database = servers.NewDatabase(provider);
        using var other = new TestDatabase(database);
        var commits = new BeforeCommit();
        await using Shop shop = await Shop.StartAsync(database + (options => options.AddInterceptors(commits)), async (ShopDb db) =>
        {
            await ShopRoutes.AddAsync(db, 1);
            db.Database.AutoTransactionBehavior = AutoTransactionBehavior.Never;
            await ShopRoutes.RecordAsync(db);
        });
        other.Run(provider == Provider.MariaDb ? "set sql_mode = 'ANSI_QUOTES'" : "select 1");
        other.Run("create table diary (n int); create table codes (n int); insert into codes values (1), (2), (3), (4), (5), (6), (7)");
        int[] calls = [1, 2, 3, 4, 7, 8];
        foreach (((string write, string read), int call) in writes.SelectMany(_ => calls, static (write, call) => (write, call)))
        {
            string[] written = [];
            commits.Plan(call, () => written = Elsewhere(() => other.Run($"{write}; {read}")));

            var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));

            Assert.Contains(Unobserved, failure.Message, StringComparison.Ordinal);
            Assert.Equal(written, other.Run(read));
        }
    }

    [Theory]
    [InlineData(Provider.SqliteFile, """create trigger t after update on "Products" begin insert into audit values (1); end""")]
    [InlineData(Provider.PostgreSql, """
        create function note() returns trigger language plpgsql as 'begin insert into audit values (1); return null; end';
        create trigger t after update on "Products" for each row execute function note()
        """)]
    public async Task The_row_of_a_trigger_is_restored_but_not_another_one_beside_it(Provider provider, string trigger)
    {
        Action<DbContextOptionsBuilder> database = servers.NewDatabase(provider);
        using var other = new TestDatabase(database);
        var commits = new BeforeCommit();
        await using Shop shop = await Shop.StartAsync(database + (options => options.AddInterceptors(commits)));
        other.Run($"create table audit (n int); {trigger}");
        await shop.TryAsync("/restock");
        Assert.Empty(other.Run("select n from audit"));

        commits.Plan(call: 2, () => Elsewhere(() => other.Run("insert into audit values (7)")));
        await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/restock"));

        Assert.Contains("7", other.Run("select n from audit"));
    }

    [Fact]
    public async Task A_table_of_the_same_name_in_another_schema_is_kept()
    {
        Action<DbContextOptionsBuilder> database = servers.NewDatabase(Provider.PostgreSql);
        using var other = new TestDatabase(database);
        var commits = new BeforeCommit();
        await using Shop shop = await Shop.StartAsync(database + (options => options.AddInterceptors(commits)));
        other.Run("""create schema dev; create table dev."Products" as select 1 n""");
        commits.Plan(call: 2, () => Elsewhere(() => other.Run("""update dev."Products" set n = 2""")));

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/restock"));

        Assert.Contains("Rows of dev.Products", failure.Message, StringComparison.Ordinal);
        Assert.Equal(["2"], other.Run("""select n from dev."Products" """));
    }

    [Theory]
    [InlineData(2, null)]
    [InlineData(1, "has since changed a row that they wrote")]
    public async Task A_write_between_a_request_and_its_partner_is_never_undone(int product, string? obstacle)
    {
        Action<DbContextOptionsBuilder> database = servers.NewDatabase(Provider.SqliteFile);
        using var other = new TestDatabase(database);
        HashSet<string> seen = [];
        await using Shop shop = await Shop.StartAsync(database, async (ShopDb db) =>
        {
            seen.UnionWith(other.Run("select count(*) from diary"));
            await ShopRoutes.AddAsync(db, 1);
        });
        other.Run("create table diary (n)");

        Exception? failure = await Record.ExceptionAsync(() => Trials.RunAsync("POST /custom", async () =>
        {
            await shop.PostAsync("/custom");
            other.Run($"insert into diary values (1); update Products set Stock = 70 where Id = {product}");
            seen.Clear();
            await shop.PostAsync("/restock");
        }, Shop.Disposable with { OverlapsWith = "POST /restock" }));

        Assert.Equal(obstacle is null ? ["1"] : [], seen);
        Assert.Matches(obstacle ?? "^$", failure?.Message ?? string.Empty);
        Assert.Equal(product == 1 ? 73 : 70, (await shop.ReadAsync(product)).Stock);
    }

    /// <summary>Runs outside the execution context of the request, like another process.</summary>
    private static string[] Elsewhere(Func<string[]> work)
    {
        string[] result = [];
        var thread = new Thread(() => result = work());
        thread.UnsafeStart();
        thread.Join();
        return result;
    }

    private sealed class BeforeCommit : DbCommandInterceptor
    {
        private Action? _action;
        private int _remaining;

        public void Plan(int call, Action action) => (_remaining, _action) = (call, action);

        public override ValueTask<InterceptionResult<int>> NonQueryExecutingAsync(
            DbCommand command, CommandEventData eventData, InterceptionResult<int> result, CancellationToken cancellationToken) =>
            Count(result);

        public override ValueTask<InterceptionResult<DbDataReader>> ReaderExecutingAsync(
            DbCommand command, CommandEventData eventData, InterceptionResult<DbDataReader> result, CancellationToken cancellationToken) =>
            Count(result);

        private ValueTask<T> Count<T>(T result)
        {
            (--_remaining == 0 ? _action : null)?.Invoke();
            return new(result);
        }
    }
}
