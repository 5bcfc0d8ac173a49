using System.Data.Common;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;
using Npgsql;
using SimGraph.Regression.Databases;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Regression.Databases;

public sealed class DialectTests(DatabaseServers servers)
{
    [Theory]
    [MemberData(nameof(TestDatabase.Providers), MemberType = typeof(TestDatabase))]
    public void Open_and_closed_connections_to_one_database_have_one_key(Provider provider)
    {
        using TestDatabase open = new(servers.NewDatabase(provider)), closed = open.Connect(), other = new(servers.NewDatabase(provider));
        Dialect dialect = open.Dialect;

        Assert.Equal(dialect.KeyOf(closed.Database.GetDbConnection()), dialect.KeyOf(open.Connection));
        Assert.NotEqual(dialect.KeyOf(open.Connection), dialect.KeyOf(other.Connection));
        Assert.Matches(@"^(:memory:|test\d+(\.db)?)$", dialect.NameOf(open.Connection));
        Assert.Equal(provider >= Provider.PostgreSql, dialect.AddressOf(open.Connection).Contains("127.0.0.1", StringComparison.Ordinal));
        Assert.Equal(provider == Provider.SqliteInMemory, dialect.IsInMemory(open.Connection));
        Assert.Equal(provider < Provider.PostgreSql, dialect.Protocol == CallProtocol.Sqlite);
    }

    [Theory]
    [InlineData("")]
    [InlineData("Filename=:memory:")]
    [InlineData("DataSource=:memory:;Cache=Shared")]
    [InlineData("Data Source=dialect1;Mode=Memory")]
    [InlineData("Data Source=dialect2;Mode=Memory;Cache=Shared")]
    [InlineData("Data Source=file:dialect3?mode=memory&cache=shared")]
    [InlineData("Data Source=file::memory:?cache=shared")]
    [InlineData("Data Source=file:/dialect4?vfs=memdb")]
    public void Keys_in_memory_are_equal_if_Sqlite_shares_the_database(string settings)
    {
        using TestDatabase first = new(options => options.UseSqlite(new SqliteConnection(settings), true)), second = first.Connect();
        first.Run("create table item (id)");
        using var database = Database.Open(null, first.Connection, first.Gaps);
        Snapshot before = database.Read();
        first.Run("insert into item values (1)");

        bool isShared = second.Run("select name from sqlite_master") is not [];
        Assert.Equal(isShared, first.Dialect.KeyOf(first.Connection) == first.Dialect.KeyOf(second.Connection));
        Assert.True(first.Dialect.IsInMemory(first.Connection));
        Assert.Single(database.ChangesSince(before));
    }

    [Fact]
    public void A_transient_error_is_the_exception_of_the_provider()
    {
        using DbConnection sqlite = new SqliteConnection(), postgres = new NpgsqlConnection(), mySql = new MySqlConnection();

        Assert.True(FailureOf(sqlite) is SqliteException { SqliteErrorCode: 5 });
        Assert.True(FailureOf(postgres) is PostgresException { SqlState: PostgresErrorCodes.DeadlockDetected, IsTransient: true });
        Assert.True(FailureOf(mySql) is MySqlException { ErrorCode: MySqlErrorCode.LockDeadlock, SqlState: "40001", IsTransient: true });

        static DbException FailureOf(DbConnection one) => Dialect.Of(one).CreateFailure(one, MachineFaultKind.TransientError);
    }

    [Theory]
    [InlineData(Provider.PostgreSql)]
    [InlineData(Provider.MariaDb)]
    public async Task A_lost_request_fails_like_a_connection_that_is_really_reset(Provider provider)
    {
        using var app = new TestDatabase(servers.NewDatabase(provider));
        var settings = new DbConnectionStringBuilder { ConnectionString = app.Database.GetConnectionString() };
        using var relay = new ResettingRelay(int.Parse((string)settings["Port"], null), "lost");
        app.Database.SetConnectionString($"{settings};Port={relay.Port};Pooling=false");
        Task relaying = Task.Run(relay.Run, TestContext.Current.CancellationToken);
        DbException created = app.Dialect.CreateFailure(app.Connection, MachineFaultKind.RequestLost);

        DbException real = Assert.ThrowsAny<DbException>(() => app.Run("select 'lost'"));

        await relaying;
        Assert.Equal(Describe(real), Describe(created));

        static string Describe(DbException error) =>
            $"{error.GetType()} {error.Message} {error.IsTransient} {(error as MySqlException)?.Number} {error.InnerException?.GetType()}";
    }

    [Fact]
    public void Without_the_privilege_MariaDb_cannot_tell_who_waits()
    {
        using TestDatabase admin = new(servers.NewDatabase(Provider.MariaDb)), app = admin.Connect();
        admin.Run($"grant all on {admin.Connection.Database}.* to plain identified by 'own'");
        app.Database.SetConnectionString($"{admin.Connection.ConnectionString};User ID=plain;Password=own");
        using var database = Database.Open(app, app.Connection, app.Gaps);

        Assert.Null(database.WaitsForLock(app.Dialect.SessionOf(app.Connection)!));
    }
}
