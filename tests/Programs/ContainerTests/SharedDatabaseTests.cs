using DotNet.Testcontainers.Builders;
using Npgsql;
using Testcontainers.PostgreSql;
using Xunit;

namespace SimGraph.ContainerTests;

public sealed class SharedDatabase : IAsyncLifetime
{
    public PostgreSqlContainer Server { get; } = new PostgreSqlBuilder("postgres:15-alpine")
        .WithResourceMapping(
            "create table notes as select 'first' as body"u8.ToArray(), FilePath.Of("/docker-entrypoint-initdb.d/notes.sql"))
        .Build();

    public Task InitializeAsync() => Server.StartAsync();

    public Task DisposeAsync() => Server.DisposeAsync().AsTask();
}

public sealed class SharedDatabaseTests(SharedDatabase database) : IClassFixture<SharedDatabase>
{
    [Fact]
    public async Task HasRunTheInitScript() => Assert.Equal("first", await ReadAsync("select body from notes"));

    [Fact]
    public async Task HasTheArguments() => Assert.Equal("off", await ReadAsync("show fsync"));

    [Fact]
    public async Task RunsAScript()
    {
        await database.Server.ExecScriptAsync("create table later as select 7 as number");
        Assert.Equal(7, await ReadAsync("select number from later"));
    }

    /// <summary>The mistake is intended: its finding is replayed.</summary>
    [Fact]
    public async Task UsesAMissingTableInTheBackground()
    {
        _ = ReadAsync("select * from missing");
        Assert.Equal(1, await ReadAsync("select 1 from pg_sleep(1)"));
    }

    private async Task<object?> ReadAsync(string query)
    {
        await using var source = NpgsqlDataSource.Create(database.Server.GetConnectionString());
        await using NpgsqlCommand command = source.CreateCommand(query);
        return await command.ExecuteScalarAsync();
    }
}
