using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using SimGraph.Regression.Databases;
using SimGraph.Rules.Rows;
using Xunit;

namespace SimGraph.Tests.Regression.Databases;

/// <summary>A connection of an application that writes its own SQL. Its model has only the table <c>item</c>.</summary>
internal sealed class TestDatabase(Action<DbContextOptionsBuilder> configure) : DbContext
{
    public static TheoryData<Provider> Providers =>
        [.. Enum.GetValues<Provider>()
            .Select(static one => NightlyAttribute.MarkIf(one >= Provider.PostgreSql, "regression", new TheoryDataRow<Provider>(one)))];

    public RowGaps Gaps { get; } = new();

    public Dialect Dialect => Dialect.Of(Database.GetDbConnection());

    public DbConnection Connection
    {
        get
        {
            Database.OpenConnection();
            return Database.GetDbConnection();
        }
    }

    public TestDatabase Connect() => new(configure);

    /// <summary>Opens it through a context that ends at once, like that of a request.</summary>
    public Database Observe()
    {
        using TestDatabase request = Connect();
        return SimGraph.Regression.Databases.Database.Open(request, request.Connection, Gaps);
    }

    /// <summary>Returns the sorted rows of all results.</summary>
    public string[] Run(string sql) =>
    [
        .. new SqlSession(Connection, 0).Query(sql).Select(static row => string.Join('|', row.Select(static one => one ?? "null"))).Order(),
    ];

    protected override void OnConfiguring(DbContextOptionsBuilder optionsBuilder) => configure(optionsBuilder);

    protected override void OnModelCreating(ModelBuilder modelBuilder) => modelBuilder.Entity("item").Property<int>("id");
}
