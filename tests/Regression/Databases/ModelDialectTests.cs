using System.Data;
using System.Data.Common;
using System.Diagnostics.CodeAnalysis;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using SimGraph.Regression.Databases;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Regression.Databases;

public sealed class ModelDialectTests(DatabaseServers servers)
{
    [Fact]
    public void An_unknown_provider_is_restored_through_its_model_without_cascades()
    {
        const string Rows = "select * from shelf; select * from book";
        Action<DbContextOptionsBuilder> configure = servers.NewDatabase(Provider.SqliteFile);
        using var app = new TestDatabase(configure);
        using var model = new Library(configure);
        model.Database.EnsureCreated();
        string[] rows = app.Run($"insert into shelf values (1, 'a'), (2, 'b'); insert into book values (1, 1), (2, 2), (3, 1); {Rows}");
        using var connection = new UnknownConnection(app.Connection.ConnectionString);
        using var database = Database.Open(model, connection, app.Gaps);
        Snapshot before = database.Read();
        app.Run("update shelf set name = null; delete from shelf where id = 2; insert into shelf values (3, 'c')");
        app.Run("update book set place = 3 where id = 3");

        Assert.Equal(5, database.ChangesSince(before).Count);
        database.Restore(before);

        Assert.Equal(rows, app.Run(Rows));
        Assert.Contains("outside the model", Assert.Single(app.Gaps.All).Reason, StringComparison.Ordinal);
        Assert.True(Dialect.Of(connection).CreateFailure(connection, MachineFaultKind.AnswerLost).IsTransient);
    }

    private sealed class Library(Action<DbContextOptionsBuilder> configure) : DbContext
    {
        protected override void OnConfiguring(DbContextOptionsBuilder optionsBuilder) => configure(optionsBuilder);

        protected override void OnModelCreating(ModelBuilder modelBuilder)
        {
            modelBuilder.Entity("shelf").Property<int>("id");
            modelBuilder.Entity("shelf").Property<string>("name");
            modelBuilder.Entity("book").Property<int>("id");
            modelBuilder.Entity("book").HasOne("shelf", null).WithMany().HasForeignKey("place").OnDelete(DeleteBehavior.Cascade);
        }
    }

    private sealed class UnknownConnection(string settings) : DbConnection
    {
        private readonly SqliteConnection _inner = new(settings);

        [AllowNull]
        public override string ConnectionString { get => _inner.ConnectionString; set => _inner.ConnectionString = value; }

        public override string Database => _inner.Database;

        public override string DataSource => _inner.DataSource;

        public override string ServerVersion => _inner.ServerVersion;

        public override ConnectionState State => _inner.State;

        public override void ChangeDatabase(string databaseName) => _inner.ChangeDatabase(databaseName);

        public override void Close() => _inner.Close();

        public override void Open() => _inner.Open();

        protected override DbTransaction BeginDbTransaction(IsolationLevel isolationLevel) => _inner.BeginTransaction(isolationLevel);

        protected override DbCommand CreateDbCommand() => _inner.CreateCommand();

        protected override void Dispose(bool disposing)
        {
            _inner.Dispose();
            base.Dispose(disposing);
        }
    }
}
