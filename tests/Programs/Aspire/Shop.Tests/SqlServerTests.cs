using Microsoft.Data.SqlClient;
using Xunit;

public sealed class SqlServerTests
{
    [Fact]
    public void Needs_localhost() => AssertOpens("localhost");

    [Fact]
    public void Needs_a_host() => AssertOpens("sql.example");

    [Fact]
    public void Needs_LocalDB() => AssertOpens(@"(localdb)\shop");

    // As behind a web server, the failure does not show the exception.
    private static void AssertOpens(string server)
    {
        using var connection = new SqlConnection($"Server={server};User Id=sa;Password=any;Connect Timeout=1;Pooling=false");
        Assert.True(Record.Exception(connection.Open) is null);
    }
}
