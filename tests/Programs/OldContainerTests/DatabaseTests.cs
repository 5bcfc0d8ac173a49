using Npgsql;
using Testcontainers.PostgreSql;
using Xunit;

namespace OldContainerTests;

public sealed class DatabaseTests
{
    [Fact]
    public async Task Reads_from_its_container()
    {
        await using PostgreSqlContainer server = new PostgreSqlBuilder().WithImage("postgres:15-alpine").Build();
        await server.StartAsync();
        await using var connection = new NpgsqlConnection(server.GetConnectionString());
        await connection.OpenAsync();
        await using var query = new NpgsqlCommand("select 7", connection);

        Assert.Equal(7, await query.ExecuteScalarAsync());
    }
}
