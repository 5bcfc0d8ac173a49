using System.Reflection;
using Microsoft.Data.Sqlite;
using SimGraph.Hosting.Guest.Verdicts;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Which exceptions of the real client libraries a fault explains.</summary>
public sealed class DatabaseErrorTests
{
    [Theory]
    [InlineData(5, true)]
    [InlineData(10, true)]
    [InlineData(13, true)]
    [InlineData(1, false)]
    [InlineData(19, false)]
    public void Errors_of_SQLite(int code, bool fits) => AssertFits(fits, new SqliteException("error", code));

    [Theory]
    [InlineData("57P01", true)]
    [InlineData("53100", true)]
    [InlineData("25006", true)]
    [InlineData("23505", false)]
    [InlineData("40001", false)]
    public void Errors_of_PostgreSQL(string state, bool fits) =>
        AssertFits(fits, Create("Npgsql", "PostgresException", "error", "ERROR", "ERROR", state));

    [Fact]
    public void A_missing_PostgreSQL_server_fits() => AssertFits(true, Create("Npgsql", "NpgsqlException", "No suitable host was found."));

    [Theory]
    [InlineData("LOADING Redis is loading the dataset in memory", true)]
    [InlineData("WRONGTYPE Operation against a key holding the wrong kind of value", false)]
    public void Errors_of_Redis(string reply, bool fits) => AssertFits(fits, Create("StackExchange.Redis", "RedisServerException", reply));

    // EF Core wraps the errors of its providers.
    private static void AssertFits(bool fits, Exception error)
    {
        Assert.Equal(fits, EscapedException.Fits(error));
        Assert.Equal(fits, EscapedException.Fits(new InvalidOperationException("saving failed", error)));
    }

    private static Exception Create(string library, string type, params object[] arguments)
    {
        Assembly assembly = Assembly.LoadFrom(BuiltPrograms.Of("tests/Programs/DatabaseClients", library));
        return (Exception)Activator.CreateInstance(assembly.GetType($"{library}.{type}", throwOnError: true)!, arguments)!;
    }
}
