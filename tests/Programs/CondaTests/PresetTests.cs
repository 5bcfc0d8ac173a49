using Npgsql;
using StackExchange.Redis;
using Testcontainers.PostgreSql;
using Testcontainers.Redis;
using Xunit;

namespace Conda.Tests;

/// <summary>Servers that the simulator must find in conda environments.</summary>
public sealed class PresetTests
{
    [Fact]
    public async Task Pgvector_finds_the_nearest_row()
    {
        const string Query = """
            create extension vector;
            create table items as select id, array[id, 1]::vector(2) as place from generate_series(1, 50) as id;
            create index on items using hnsw (place vector_l2_ops);
            set enable_seqscan = off;
            select id || ' in ' || current_setting('server_version') from items order by place <-> '[7.2, 0]' limit 1
            """;
        Assert.Equal("7 in 16.14", await ReadAsync("pgvector/pgvector:pg16", Query));
    }

    [Fact]
    public async Task Postgis_is_already_in_the_database()
    {
        const string Query = "select st_x(st_transform(st_point(1, 0, 4326), 3857))::int";
        Assert.Equal(111_319, await ReadAsync("postgis/postgis:18-3.6-alpine", Query));
    }

    [Fact]
    public async Task Valkey_has_its_own_commands()
    {
        await using RedisContainer server = new RedisBuilder("valkey/valkey:9.1-alpine").Build();
        await server.StartAsync();
        await using ConnectionMultiplexer connection = await ConnectionMultiplexer.ConnectAsync(server.GetConnectionString());
        IDatabase database = connection.GetDatabase();
        await database.StringSetAsync("lock", "mine");
        Assert.Equal(1, (int)await database.ExecuteAsync("DELIFEQ", "lock", "mine"));
    }

    /// <summary>The mistake is intended: its finding is replayed.</summary>
    [Fact]
    public async Task Valkey_refuses_a_command_in_the_background()
    {
        await using RedisContainer server = new RedisBuilder("valkey/valkey:9.1-alpine").Build();
        await server.StartAsync();
        await using ConnectionMultiplexer connection = await ConnectionMultiplexer.ConnectAsync(server.GetConnectionString());
        _ = RenameAsync();

        // This time is virtual. Awaiting the task would observe its exception.
        await Task.Delay(200);

        async Task RenameAsync() => await connection.GetDatabase().KeyRenameAsync("missing", "other");
    }

    private static async Task<object?> ReadAsync(string image, string query)
    {
        await using PostgreSqlContainer server = new PostgreSqlBuilder(image).Build();
        await server.StartAsync();
        await using var source = NpgsqlDataSource.Create(server.GetConnectionString());
        await using NpgsqlCommand command = source.CreateCommand(query);
        return await command.ExecuteScalarAsync();
    }
}
