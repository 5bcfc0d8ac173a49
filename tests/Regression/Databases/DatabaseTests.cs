using System.Transactions;
using Microsoft.Data.Sqlite;
using SimGraph.Regression.Databases;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;
using Xunit;

namespace SimGraph.Tests.Regression.Databases;

public sealed class DatabaseTests(DatabaseServers servers)
{
    private const string Items = "create table item (id int primary key, n int); insert into item values (1, 1), (2, 2);";

    [Theory]
    [MemberData(nameof(TestDatabase.Providers), MemberType = typeof(TestDatabase))]
    public void Changes_have_the_names_and_texts_of_the_simulator_and_sequences_continue(Provider provider)
    {
        const string Sell = "insert into sale (item, price, paid, sold) values (1, 2.5, true, '2020-01-02 03:04:05');";
        using var app = new TestDatabase(servers.NewDatabase(provider));
        app.Run(Items);
        using Database database = app.Observe();
        Snapshot before = database.Read();
        string serial = provider >= Provider.PostgreSql ? "serial primary key" : "integer primary key autoincrement";
        app.Run($"create table sale (id {serial}, item int references item (id), price decimal(5, 1), paid bool, sold timestamp)");
        app.Run((provider == Provider.MariaDb ? "set time_zone = '+00:00';" : null) + Sell + "update item set n = 0 where id = 1");

        List<RowChange> changes = database.ChangesSince(before);
        database.Restore(before);

        Assert.Equal(
            [("item", "1", RowChangeKind.Updated, true), ("sale", "1", RowChangeKind.Inserted, false)],
            changes.Select(row => (row.Table, row.Key, row.Kind, row.IsReferenced)));
        Assert.Equal([new ColumnChange("n", "1", "0")], changes[0].Columns);
        ColumnChange[] inserted =
        [
            new("id", null, "1") { IsSerial = true }, new("item", null, "1") { References = "item" }, new("price", null, "2.5"),
            new("paid", null, provider == Provider.PostgreSql ? "t" : "1"), new("sold", null, "2020-01-02 03:04:05"),
        ];
        Assert.Equal(inserted, changes[1].Columns);
        Assert.Equal(["2"], app.Run(Sell + "select id from sale"));
    }

    [Theory]
    [MemberData(nameof(TestDatabase.Providers), MemberType = typeof(TestDatabase))]
    public void A_leaked_lock_is_reported_and_nothing_is_changed(Provider provider)
    {
        using var app = new TestDatabase(servers.NewDatabase(provider));
        app.Run(Items);
        using Database database = app.Observe();
        Snapshot before = database.Read();
        app.Run("update item set n = 5");
        app.Run("begin; update item set n = 6 where id = 2");

        Assert.True(Assert.Throws<DatabaseException>(() => database.Restore(before)).IsLocked);

        Assert.Equal(["5", "6"], app.Run("commit; select n from item"));
        database.Restore(before);
        Assert.Equal(["1", "2"], app.Run("select n from item"));
    }

    [Fact]
    public void Equal_rows_keep_their_versions_and_the_scope_of_a_request_is_not_joined()
    {
        using var app = new TestDatabase(servers.NewDatabase(Provider.PostgreSql));
        string[] version = app.Run(Items + "select xmin from item where id = 2");
        using var scope = new TransactionScope();
        using Database database = app.Observe();
        using var outside = new TransactionScope(TransactionScopeOption.Suppress);
        Snapshot before = database.Read();
        app.Run("delete from item where id = 1");

        database.Restore(before);

        Assert.Equal(["1", "2"], app.Run("select n from item"));
        Assert.Equal(version, app.Run("select xmin from item where id = 2"));
    }

    [Theory]
    [InlineData("create temp trigger t after insert on item begin update item set n = 9; end", "rolled back")]
    [InlineData("create temp trigger t after insert on item when new.n = 5 begin select raise(abort, 'no way back'); end", "no way back")]
    [InlineData("alter table item add more int", "altered or dropped")]
    public void A_restoration_that_would_lose_data_changes_nothing(string obstacle, string message)
    {
        using var app = new TestDatabase(servers.NewDatabase(Provider.SqliteInMemory));
        app.Run(Items);
        using Database database = app.Observe();
        Snapshot before = database.Read();
        app.Run($"update item set n = 5; {obstacle}");

        Assert.Contains(message, Assert.Throws<DatabaseException>(() => database.Restore(before)).Message, StringComparison.Ordinal);
        Assert.Equal(["1", "5", "5"], app.Run("select n from item; pragma foreign_keys"));
    }

    [Fact]
    public void Too_many_rows_are_not_copied_but_are_removed()
    {
        using var app = new TestDatabase(servers.NewDatabase(Provider.SqliteInMemory));
        app.Run("create table item (n)");
        app.Run("with s(n) as (select 1 union all select n + 1 from s limit 20000) insert into item select n from s");
        using Database database = app.Observe();
        Snapshot before = database.Read();
        app.Run("insert into item values (0), (0)");

        database.Restore(before);

        Assert.Equal(["20000"], app.Run("select count(*) from item; insert into item values (0)"));
        Assert.Empty(database.Read().Tables);
        Assert.EndsWith("more than 20000 rows", database.ReachOf(SqlStatement.AllIn("delete from item")).Refusal, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Provider.SqliteInMemory, "attach ':memory:' as other", "attached database other")]
    [InlineData(Provider.SqliteInMemory, "drop table item; create table item (_rowid_, n)", "hides its rowid")]
    [InlineData(Provider.SqliteFile, "create index sorted on item (n collate own)", "no such collation")]
    [InlineData(Provider.PostgreSql, "alter table item add check (n > 1) not valid", "NOT VALID")]
    [InlineData(Provider.MariaDb, "alter table item engine MyISAM", "no transactions")]
    [InlineData(Provider.MariaDb, "alter table item add system versioning", "history")]
    [InlineData(Provider.MariaDb, "create trigger t before insert on item for each row set new.n = 0", "triggers")]
    public void What_could_not_be_restored_must_not_be_written(Provider provider, string schema, string message)
    {
        using var app = new TestDatabase(servers.NewDatabase(provider));
        (app.Connection as SqliteConnection)?.CreateCollation("own", string.CompareOrdinal);
        app.Run(Items + schema);
        string? refusal = null;

        Exception? failure = Record.Exception(() =>
        {
            using Database database = app.Observe();
            refusal = database.ReachOf(SqlStatement.AllIn("update item set n = 0")).Refusal;
        });

        Assert.Contains(message, refusal ?? (failure as DatabaseException)?.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Provider.PostgreSql, "begin; update item set n = n + 1", "commit")]
    [InlineData(Provider.PostgreSql, "begin; lock table item", "commit")]
    [InlineData(Provider.PostgreSql, "select pg_advisory_lock(1)", "select pg_advisory_unlock(1)")]
    [InlineData(Provider.MariaDb, "begin; update item set n = n + 1", "commit")]
    [InlineData(Provider.MariaDb, "lock tables item write", "unlock tables")]
    [InlineData(Provider.MariaDb, "select GET_LOCK(concat('item', 1), 9999)", "select release_lock('item1')")]
    public async Task A_wait_for_a_lock_ends_with_its_release(Provider provider, string acquire, string release)
    {
        using TestDatabase holder = new(servers.NewDatabase(provider)), waiter = holder.Connect();
        holder.Run(Items);
        using Database database = holder.Observe();
        object session = waiter.Dialect.SessionOf(waiter.Connection)!;
        for (int round = 0; round < 20; round++)
        {
            holder.Run(acquire);
            Assert.False(database.WaitsForLock(session));
            Task waiting = Task.Run(() => waiter.Run(acquire));
            SpinWait.SpinUntil(() => waiting.IsCompleted || database.WaitsForLock(session) is not false);
            Assert.True(database.WaitsForLock(session));
            Assert.False(database.WaitsForLock(holder.Dialect.SessionOf(holder.Connection)!));

            holder.Run(release);

            Assert.NotEqual(true, database.WaitsForLock(session));
            await waiting;
            waiter.Run(release);
        }
    }
}
